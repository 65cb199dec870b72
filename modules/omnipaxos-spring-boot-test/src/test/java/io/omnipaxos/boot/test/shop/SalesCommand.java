package io.omnipaxos.boot.test.shop;

import io.omnipaxos.node.state.Command;

/** Common type of all commands of this state. */
interface SalesCommand<R> extends Command<Sales, R> {

}
