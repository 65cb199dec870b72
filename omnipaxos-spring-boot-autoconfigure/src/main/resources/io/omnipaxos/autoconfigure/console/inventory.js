/* The pages for instances, jobs and locks, projections and effects, and states. */

import { count, counted, h, span } from './dom.js';
import { ago, breakable, brief, card, due, label, note, page, pill, table } from './parts.js';
import { pictures, state } from './protocol.js';
import { href } from './route.js';
import { condition } from './workflows.js';

/** A listener needs attention when an event has waited for so long. */
const LATE_MILLIS = 15000;

const status = (one) => [pill(one), one.why && note(breakable(brief(one.why)))];

/** The problems that the nodes report. On a database, only this instance does. */
function reported(cluster) {
	return pictures(cluster).filter((node) => node.fresh).flatMap((node) => (node.report.problems ?? []).map((problem) => ({ ...problem, node })));
}

/** A listener that follows only has a problem if a call has not returned. */
const named = (code) => (code === 'FOLLOWING' ? 'blocked' : code.toLowerCase());

const ofProblem = (problem, place) => ({ kind: problem.severe ? 'bad' : 'warn', text: named(problem.code), why: `${place}: ${problem.reason}` });

export function instanceRows(cluster) {
	const health = (pid) => {
		const problem = reported(cluster).find((one) => one.node.pid === pid && !one.listener);
		return problem && ofProblem(problem, `Log ${problem.log}`);
	};
	if (!cluster.instances) {
		const nodes = pictures(cluster);
		return nodes.map((node) => ({ name: label(node.name), self: node.pid === cluster.self, votes: node.votes, state: health(node.pid) ?? state(node, nodes) }));
	}
	// An instance without its database may not find itself there.
	const all = cluster.instances.some((one) => one.self) ? cluster.instances : [{ ...cluster.nodes[0], self: true }, ...cluster.instances];
	return all.map((one) => ({ ...one, state: health(one.pid) ?? { kind: 'good', text: one.self ? 'healthy' : 'running' } }));
}

export function instances({ cluster }) {
	return page('Instances', card(null, table(instanceRows(cluster), {
		Instance: (one) => [breakable(one.name), one.self && h('small', {}, ' (this page)')],
		Status: (one) => status(one.state),
		...(cluster.instances ? { Started: (one) => ago(one.startedMillis) } : { Votes: (one) => (one.votes ? 'yes' : 'no') }),
	}), cluster.instances ? note('The other instances renew their leases in the database. Each shows its health on its own console.')
		: note(h('a', { href: href('protocol') }, 'Protocol'), ' shows the connections and leaders, and changes the members.')));
}

const lockOf = (inventory, use, name) => inventory.locks?.rows.find((lock) => lock.use === use && lock.name === name);

function holder(lock) {
	if (!lock || lock.released) {
		return lock ? 'released, until its minimum time ends' : 'no instance';
	}
	if (lock.instance) {
		return label(lock.instance) + (lock.own ? ' (this page)' : '');
	}
	return lock.own ? 'this instance' : 'another instance';
}

const runsHere = (job, inventory) => job.role === null || Boolean(lockOf(inventory, 'ROLE', job.role)?.own);

export function jobState(job, inventory) {
	if (job.failure) {
		return { kind: 'bad', text: 'failed', why: job.failure };
	}
	if (job.role !== null && inventory.locks && !lockOf(inventory, 'ROLE', job.role)) {
		return { kind: 'warn', text: 'no holder', why: `No instance has the role '${job.role}'.` };
	}
	return runsHere(job, inventory) ? { kind: 'good', text: 'active' } : { kind: 'calm', text: 'elsewhere' };
}

const USES = { EFFECT: 'effect', ROLE: 'role', SHEDLOCK: 'ShedLock', LOCK: 'lock' };

function locks(all) {
	return !all ? note('This instance can\'t read the locks at the moment.') : [table(all.rows, {
		Name: (lock) => (lock.name === null ? h('span', { class: 'soft' }, 'hidden') : breakable(lock.name)),
		Kind: (lock) => USES[lock.use],
		Holder: holder,
		Acquired: (lock) => ago(lock.since),
	}, 'No lock is held.'),
	all.total > all.rows.length && note(`These are the oldest of ${count(all.total)}.`),
	all.rows.some((lock) => lock.name === null) && note('To see the names of all locks, set omnipaxos.console.show-entries=true.')];
}

function schedules(all, cluster) {
	return all?.length > 0 && card('@Cron methods', table(all, {
		Method: ({ method }) => h('a', { href: href('workflows', { method }) }, breakable(method)),
		Schedule: ({ definition }) => h('code', {}, definition),
		Latest: ({ latest }) => latest && [pill(condition(latest)), ' ', h('a', { href: href('workflow', { id: latest.id }) }, ago(latest.started ?? latest.since))],
		Next: ({ next }) => due(next),
		...(cluster.works.writable && { '': ({ method }) => h('button', { 'data-do': 'run-now', 'data-method': method }, 'Run now …') }),
	}));
}

export function jobs({ cluster, inventory, found }) {
	return page('Jobs and locks', schedules(found?.schedules, cluster), card('@Scheduled and @OnLeader methods', table(inventory.jobs, {
		Method: (job) => breakable(brief(job.method)),
		Status: (job) => status(jobState(job, inventory)),
		Schedule: (job) => (job.cron ? h('code', {}, job.cron) : job.everyMillis !== null && `every ${span(job.everyMillis)}`),
		'Runs on': (job) => (job.role === null ? 'every instance' : inventory.locks && holder(lockOf(inventory, 'ROLE', job.role))),
		'Last call': (job) => runsHere(job, inventory) && ago(job.last),
		Next: (job) => due(job.next),
	}, 'The application has none.'),
	inventory.jobs.some((job) => !runsHere(job, inventory)) && note('Only the instance that runs a job knows its last call, and whether that has failed.')),
	card('Locks', locks(inventory.locks)));
}

export function listenerState(one, cluster, inventory) {
	if (one.condition === 'PAUSED') {
		return { kind: 'warn', text: 'paused' };
	}
	if (one.reason) {
		return { kind: one.condition === 'FOLLOWING' ? 'warn' : 'bad', text: named(one.condition), why: one.reason };
	}
	const problem = reported(cluster).find(({ log, listener }) => log === one.log && listener === one.name);
	if (problem) {
		return ofProblem(problem, `On ${label(problem.node.name)}`);
	}
	if (one.behind > 0 && one.lateMillis > LATE_MILLIS) {
		const lock = one.condition === null && lockOf(inventory, 'EFFECT', one.name);
		return { kind: 'warn', text: 'behind', why: `An event has been waiting for at least ${span(one.lateMillis)}.${lock ? ` It runs on ${holder(lock)}, whose console has the reason.` : ''}` };
	}
	return { kind: 'good', text: 'running' };
}

function switches(one) {
	const button = (operation, text) => h('button', { 'data-do': operation, 'data-log': one.log, 'data-listener': one.name, 'data-kind': one.kind }, text);
	return h('div', { class: 'row actions' }, one.condition && one.condition !== 'FOLLOWING' && button('resume', 'Resume'),
		!['PAUSED', 'FAILED'].includes(one.condition) && button('pause', 'Pause …'));
}

const isOfLibrary = ({ name, log }) => name === 'LiveState' || log.startsWith('omnipaxos.');

export function listeners({ cluster, inventory }) {
	const shown = inventory.listeners.filter((one) => !isOfLibrary(one) || listenerState(one, cluster, inventory).kind !== 'good');
	const list = (kind, empty) => table(shown.filter((one) => one.kind === kind), {
		Name: (one) => breakable(one.name),
		Status: (one) => status(listenerState(one, cluster, inventory)),
		Follows: (one) => h('a', { href: href('protocol', { log: one.log }) }, one.log),
		Behind: (one) => (one.behind > 0 ? counted(one.behind, kind === 'effect' ? 'event' : 'entry') : 'nothing'),
		...(kind === 'effect' && inventory.locks && { 'Runs on': (one) => holder(lockOf(inventory, 'EFFECT', one.name)) }),
		...(cluster.writable && { '': (one) => !isOfLibrary(one) && switches(one) }),
	}, empty);
	return page('Projections and effects', card('Projections', list('projection', 'The application has no @Projection.')),
		card('Effects', list('effect', 'The application has no @Effect.')), card('Other listeners', list('listener', 'There are none.')));
}

function logState(log, cluster) {
	const problem = reported(cluster).find((one) => one.log === log.name && !one.listener);
	if (problem) {
		return ofProblem(problem, `On ${label(problem.node.name)}`);
	}
	const { condition = 'RUNNING', problem: why } = log.state ?? {};
	return { kind: condition === 'RUNNING' ? 'good' : 'bad', text: condition.toLowerCase().replaceAll('_', ' '), why };
}

const bytes = (number) => (number >= 10 * 2 ** 20 ? `${count(number / 2 ** 20)} MB` : `${count(number / 2 ** 10)} kB`);

/** The browser colours the bar by the part of its range in which the value is. */
function heap({ name, size, room }) {
	const max = Math.max(room, 1);
	return [h('meter', { value: size, max, low: 0.7 * max, high: 0.9 * max, optimum: 0, 'aria-label': `Heap of ${name}` }), note(`${bytes(size)} of ${bytes(room)}`)];
}

export function states({ cluster, inventory }) {
	const list = (ofLibrary) => table(inventory.logs.filter((log) => log.name.startsWith('omnipaxos.') === ofLibrary), {
		Name: (log) => h('a', { href: href('protocol', { log: log.name }) }, breakable(log.name)),
		Status: (log) => status(logState(log, cluster)),
		Kind: (log) => (log.state ? 'state' : 'plain log'),
		Heap: (log) => log.state && heap(log),
		Entries: (log) => count(log.decided),
		Kept: (log) => count(log.decided - log.compacted),
		'Not applied': (log) => log.state && count(Math.max(0, log.decided - log.state.applied)),
	}, 'There are none.');
	return page('States', card('Of the application', list(false)), card('Of the library', list(true)));
}
