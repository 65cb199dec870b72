import { chart } from './chart.js';
import { count, counted, h, span } from './dom.js';
import { label, note } from './parts.js';
import { ring } from './ring.js';
import { href } from './route.js';

const COLORS = 7;

const short = (name) => (name.length > 4 ? `…${name.slice(-3)}` : name);

const isYounger = (entry, millis) => entry.ageMillis !== null && entry.ageMillis < millis;

/** A busy node may report late, so it gets more time while the page's own node receives its heartbeats. */
const isFresh = (entry, i, all) => isYounger(entry, all.some((other) => other.ageMillis === 0 && other.report?.log?.hears.includes(entry.pid)) ? 4000 : 2000);

/** What the page says of each node, out of its own report and what the others know of it. */
export function pictures(cluster) {
	const told = cluster.nodes.filter(isFresh).map((entry) => entry.report?.log).filter(Boolean);
	return cluster.nodes.map((entry, i) => {
		const log = entry.report?.log;
		const fresh = isFresh(entry, i, cluster.nodes);
		return { ...entry, log, fresh, color: `--node-${i % COLORS}`, tint: `n${i % COLORS}`,
			heard: fresh || told.some((other) => other.hears.includes(entry.pid)),
			leads: fresh ? log?.role === 'leader' && log.quorum
				: told.some((other) => other.role === 'follower' && other.quorum && other.changes.at(-1)?.leader === entry.pid) };
	});
}

function newest(nodes) {
	return Math.max(0, ...nodes.filter((node) => node.fresh && node.log).map((node) => node.log.decided));
}

/**
 * For how long a node has lacked what the one that is furthest has: from the samples of that one.
 * Nodes tell at slightly different moments, so the latest samples do not count.
 */
function lateBy(node, nodes) {
	const best = nodes.filter((other) => other.fresh && other.log).sort((a, b) => b.log.decided - a.log.decided)[0];
	if (!best) {
		return 0;
	}
	const { decided, periodMillis } = best.log.samples;
	const since = decided.slice(0, -2).findIndex((index) => index !== null && index > node.log.decided);
	return since < 0 ? 0 : (decided.length - since) * periodMillis;
}

export function state(node, nodes) {
	if (!node.fresh && node.heard && !node.unanswered) {
		return { kind: node.leads ? 'good' : 'calm', text: node.leads ? 'Leader' : 'Running', why: 'This page is waiting for its report.' };
	}
	if (!node.fresh && node.heard) {
		return { kind: node.leads ? 'good' : 'warn', text: node.leads ? 'Leader' : 'No report',
			why: 'The node is running, but sends no report. It may be overloaded, or have its console turned off.' };
	}
	if (!node.fresh) {
		return { kind: 'bad', text: 'Unreachable', why: node.ageMillis === null ? 'This node has never reached it.' : `Last report ${span(node.ageMillis)} ago.` };
	}
	if (!node.log) {
		return { kind: 'warn', text: 'No such log', why: 'Its application has no log of this name.' };
	}
	if (node.log.reason) {
		return { kind: 'bad', text: node.log.code ?? 'Unhealthy', why: `${node.log.reason}.` };
	}
	if (node.log.ended) {
		return { kind: 'warn', text: 'Ended', why: `The log continues in ${node.log.ended}.` };
	}
	if (node.leads) {
		return { kind: 'good', text: 'Leader', why: node.report.drained ? 'The node is drained, but no other node can lead yet.' : null };
	}
	if (node.log.role === 'learner') {
		return { kind: 'good', text: 'No vote', why: 'It follows the log without a vote.' };
	}
	if (lateBy(node, nodes) > 0) {
		return { kind: 'warn', text: 'Catching up', why: null };
	}
	return { kind: 'good', text: node.report.drained ? 'Drained' : 'Follower', why: null };
}

/** The whole cluster in a sentence or two. */
export function verdict(nodes) {
	const leader = nodes.find((node) => node.leads);
	const troubled = nodes.filter((node) => ['bad', 'warn'].includes(state(node, nodes).kind));
	const silent = nodes.filter((node) => !node.heard);
	if (!leader) {
		const half = silent.length * 2 >= nodes.length;
		return { kind: 'bad', text: half
			? `Nothing can be decided: ${silent.length} of ${nodes.length} nodes can't be reached from here. Decided entries are safe.`
			: 'There is no leader. Writes wait until one is elected.' };
	}
	if (troubled.length === 0) {
		const standing = nodes.every((node) => node.fresh) ? 'up to date' : 'running';
		return { kind: 'good', text: `${label(leader.name)} leads, and ${nodes.length === 1 ? 'is the only node' : `all ${nodes.length} nodes are ${standing}`}.` };
	}
	return { kind: 'warn', text: `${label(leader.name)} leads, and writes continue. ` + troubled.map((node) =>
		`${label(node.name)}: ${state(node, nodes).text.toLowerCase()}.`).join(' ') };
}

/** How far the slowest listener is. */
function applied(log) {
	return log.subscriptions.length === 0 ? 'no listener' : count(Math.min(...log.subscriptions.map((one) => one.position)));
}

function card(node, nodes, cluster) {
	const { kind, text, why } = state(node, nodes);
	const log = node.log;
	const late = log ? lateBy(node, nodes) : 0;
	return h('article', { class: `card node ${node.tint}${node.leads ? ' leads' : ''}`, 'data-pid': node.pid },
		h('div', { class: 'title' },
			h('h3', {}, label(node.name), node.pid === cluster.self && h('small', {}, ' (this page)')),
			h('span', { class: `pill ${kind}` }, text)),
		why && h('p', { class: 'why' }, why),
		nodes.some((other) => !other.votes) && h('p', { class: 'soft' }, node.votes ? 'Votes' : 'Follows without a vote'),
		log && h('dl', {},
			h('dt', {}, 'Decided'), h('dd', {}, count(log.decided)),
			h('dt', {}, 'Behind'), h('dd', {}, late > 0 ? `${count(newest(nodes) - log.decided)} (${span(late)})` : 'nothing'),
			h('dt', {}, 'Applied'), h('dd', {}, applied(log)),
			h('dt', {}, log.snapshot ? 'Snapshot up to' : 'Kept from'), h('dd', {}, count(log.compacted)),
			h('dt', {}, 'Phase'), h('dd', {}, log.phase)),
		cluster.writable && node.fresh && log && h('div', { class: 'row' },
			h('button', { 'data-do': 'lead', 'data-pid': node.pid, 'data-name': label(node.name), disabled: node.leads || node.report.drained }, 'Make leader'),
			node.report.drained
				? h('button', { 'data-do': 'take-back', 'data-pid': node.pid }, 'Take back')
				: h('button', { 'data-do': 'drain', 'data-pid': node.pid, 'data-name': label(node.name) }, 'Drain')));
}

function hearing(nodes) {
	return (listener, speaker) => {
		const node = nodes.find((candidate) => candidate.pid === listener);
		return node.fresh && node.log ? node.log.hears.includes(speaker) : null;
	};
}

function connections(nodes) {
	const hears = hearing(nodes);
	return h('div', { class: 'card' }, h('h2', {}, 'Connections'),
		h('div', { class: 'two' },
			ring(nodes.map((node) => ({ pid: node.pid, name: short(node.name), color: node.color, up: node.heard, leads: node.leads })), hears),
			h('div', { class: 'scroll' }, h('table', { class: 'hears' },
				h('thead', {}, h('tr', {}, h('th', {}, 'receives from'), nodes.map((node) => h('th', { scope: 'col' }, short(node.name))))),
				h('tbody', {}, nodes.map((listener) => h('tr', {}, h('th', { scope: 'row' }, label(listener.name)),
					nodes.map((speaker) => {
						const heard = listener === speaker ? null : hears(listener.pid, speaker.pid);
						return h('td', { class: heard === null ? 'soft' : heard ? 'yes' : 'no' },
							listener === speaker ? '·' : heard === null ? '?' : heard ? 'yes' : 'no');
					}))))))),
		h('p', { class: 'soft' }, 'An arrow points to the node that receives the messages.'));
}

/** A counter's growth from sample to sample, a second. */
function rate(samples, name) {
	const values = samples[name];
	return values.map((value, i) => (i === 0 || value === null || values[i - 1] === null ? null
		: Math.max(0, (value - values[i - 1]) * 1000 / samples.periodMillis)));
}

/** A single write is a rate of one, and half of that is on the scale. */
const fraction = (number) => (number < 10 ? `${Math.round(number * 10) / 10}` : count(number));

function charts(nodes, ownStorage = true) {
	const told = nodes.filter((node) => node.fresh && node.log);
	if (told.length === 0) {
		return null;
	}
	const period = told[0].log.samples.periodMillis;
	const line = (node, values) => ({ name: label(node.name), color: node.color, values });
	return h('section', { class: ownStorage ? 'three' : 'two', 'aria-label': 'The last minutes' },
		chart('Decided entries per second', told.map((node) => line(node, rate(node.log.samples, 'decided'))), period, fraction),
		chart('Average time of an append', told.map((node) => line(node, node.log.samples.appendMillis)), period, span),
		ownStorage && chart('Average time of a synced write', told.map((node) => line(node, node.log.samples.writeMillis)), period, span));
}

function leaderOf(change, nodes) {
	const node = nodes.find((candidate) => candidate.pid === change.leader);
	return label(node?.name ?? change.name ?? `${change.leader}`);
}

/** Who replaced whom. */
function voters(changes) {
	const names = (some) => some.map(label).join(', ');
	const text = ({ added, removed }) => (added.length && removed.length ? `${names(added)} replaced ${names(removed)}`
		: added.length ? `${names(added)} got a vote` : removed.length ? `${names(removed)} lost its vote` : 'No node has changed');
	return changes.length > 0 && h('div', { class: 'card' }, h('h2', {}, 'Changes of voters'),
		h('ul', { class: 'history' }, changes.slice(-8).reverse().map((change) => h('li', {},
			text(change), h('br'), h('small', {}, `${span(change.millisAgo)} ago`)))));
}

function history(nodes) {
	const changes = new Map();
	for (const node of nodes.filter((candidate) => candidate.fresh && candidate.log)) {
		for (const change of node.log.changes) {
			const known = changes.get(change.ballot);
			// The new leader knows best why it leads.
			if (!known || node.pid === change.leader) {
				changes.set(change.ballot, { ...change, millisAgo: change.millisAgo + node.ageMillis });
			}
		}
	}
	const latest = [...changes.values()].sort((a, b) => a.millisAgo - b.millisAgo).slice(0, 8);
	return h('div', { class: 'card' }, h('h2', {}, 'Changes of leader'),
		latest.length === 0 ? h('p', { class: 'soft' }, 'This node has seen none since its start.')
			: h('ul', { class: 'history' }, latest.map((change) => h('li', {},
				h('strong', {}, leaderOf(change, nodes)), ` took over ${span(change.millisAgo)} ago`,
				h('br'), h('small', {}, change.cause ?? 'reason unknown',
					change.pauseMillis !== null && `; ${span(change.pauseMillis)} without a decision`)))));
}

/** How much a listener has not taken, and for how long that has waited, if its node tells. */
function lag(log, subscription) {
	const behind = Math.max(0, log.decided - subscription.position);
	return behind > 0 && subscription.lateMillis > 0 ? `${count(behind)} (${span(subscription.lateMillis)})` : count(behind);
}

function subscriptions(nodes) {
	const rows = nodes.filter((node) => node.fresh && node.log).flatMap((node) => node.log.subscriptions.map((subscription) => ({ node, subscription })));
	return h('div', { class: 'card scroll' }, h('h2', {}, 'Listeners'),
		rows.length === 0 ? h('p', { class: 'soft' }, 'This log has none.')
			: h('table', {}, h('thead', {}, h('tr', {}, ['Node', 'Listener', 'Applied', 'Behind', ''].map((title) => h('th', { scope: 'col' }, title)))),
				h('tbody', {}, rows.map(({ node, subscription }) => h('tr', {}, h('td', {}, node.name), h('td', {}, subscription.name),
					h('td', {}, count(subscription.position)), h('td', {}, lag(node.log, subscription)),
					h('td', { class: subscription.problem ? 'bad' : 'soft' }, subscription.problem ?? 'running'))))));
}

function operations(cluster, nodes) {
	return cluster.writable && h('section', { class: 'two' },
		h('div', { class: 'card' }, h('h2', {}, 'The whole log'), h('div', { class: 'row' },
			h('button', { 'data-do': 'snapshot' }, 'Take a snapshot'),
			h('button', { 'data-do': 'trim', disabled: !nodes.some((node) => node.leads) }, 'Trim …'))),
		h('div', { class: 'card' }, h('h2', {}, 'The members of the cluster'), h('div', { class: 'row' },
			h('button', { 'data-do': 'add' }, 'Add a node …'), h('button', { 'data-do': 'remove' }, 'Remove a node …'))));
}

function tabs(page, logs, logName) {
	return logs.length > 1 && h('nav', { class: 'row tabs', 'aria-label': 'Logs' },
		logs.map((name) => h('a', { href: href(page, { log: name }), 'aria-current': name === logName ? 'page' : null }, name)));
}

function instances(cluster) {
	const furthest = Math.max(0, ...cluster.instances.map((instance) => instance.index));
	return h('div', { class: 'card scroll' }, h('h2', {}, 'Instances'),
		h('table', { class: 'instances' }, h('thead', {}, h('tr', {}, ['Instance', 'Started', 'Position', 'Behind', ''].map((title) => h('th', { scope: 'col' }, title)))),
			h('tbody', {}, cluster.instances.map((instance) => h('tr', {},
				h('td', {}, instance.name, instance.self && h('small', {}, ' (this page)')),
				h('td', {}, new Date(instance.startedMillis).toLocaleString()),
				h('td', {}, count(instance.index)), h('td', {}, count(furthest - instance.index)),
				h('td', { class: 'soft' }, instance.leads ? 'submits scheduled commands' : ''))))),
		h('p', { class: 'soft' }, 'Other instances report their positions every two seconds. The charts and listeners are those of this one.'));
}

/** Instances on a database have no votes and no connections, and send no reports. */
function databaseView(cluster, nodes) {
	const log = nodes[0].log;
	return h('main', {},
		h('header', {}, h('h1', {}, 'Protocol'),
			h('small', {}, `log ${cluster.log} · in the database · ${counted(cluster.instances.length, 'instance')}`),
			tabs('protocol', cluster.logs, cluster.log),
			h('p', { class: `verdict ${log.reason ? 'bad' : 'good'}`, role: 'status' },
				log.reason ? `${log.reason}.` : 'This instance reaches the database, and is up to date.')),
		h('section', {}, instances(cluster)),
		charts(nodes, false),
		h('section', {}, subscriptions(nodes)),
		cluster.writable && h('section', {}, h('div', { class: 'card' }, h('h2', {}, 'The whole log'),
			h('div', { class: 'row' }, h('button', { 'data-do': 'snapshot' }, 'Take a snapshot')))));
}

/** One of the plain logs for the overview: its length, its nodes and its growth. */
export function glance(cluster, logs) {
	const nodes = pictures(cluster);
	return h('section', { class: 'glance', 'aria-label': 'Log' },
		h('div', {}, h('h2', {}, h('a', { class: 'quiet', href: href('protocol', { log: cluster.log }) }, `Log ${cluster.log}`), `: ${counted(newest(nodes), 'entry')}`),
			!cluster.instances && note(verdict(nodes).text), tabs('', logs, cluster.log)),
		cluster.instances ? instances(cluster)
			: h('div', { class: 'nodes' }, nodes.map((node) => card(node, nodes, { ...cluster, writable: false }))),
		charts(nodes, !cluster.instances));
}

/** One log on all nodes, but for its entries, which are only read on request. */
export function protocol({ cluster }) {
	const logName = cluster.log;
	const nodes = pictures(cluster);
	if (cluster.instances) {
		return databaseView(cluster, nodes);
	}
	const { kind, text } = verdict(nodes);
	return h('main', {},
		h('header', {}, h('h1', {}, 'Protocol'),
			h('small', {}, `log ${logName} · configuration ${cluster.configurationId} · ${counted(nodes.length, 'node')}`),
			tabs('protocol', cluster.logs, logName),
			h('p', { class: `verdict ${kind}`, role: 'status' }, text)),
		h('section', { class: 'nodes', 'aria-label': 'Nodes' }, nodes.map((node) => card(node, nodes, cluster))),
		charts(nodes),
		h('section', { class: 'wide' }, connections(nodes), history(nodes)),
		h('section', { class: cluster.voterChanges.length > 0 && 'wide' }, subscriptions(nodes), voters(cluster.voterChanges)),
		operations(cluster, nodes));
}
