/* The first page: what needs attention, and what the application's plain logs and workflows do. */

import { count, counted, h } from './dom.js';
import { instanceRows, jobState, listenerState } from './inventory.js';
import { methods, methodState } from './methods.js';
import { alert, breakable, brief, card, note, pill } from './parts.js';
import { glance, pictures, verdict } from './protocol.js';
import { href } from './route.js';
import { causes, counts } from './workflows.js';

const CAUSES = 5;

const isTrouble = ({ kind }) => kind === 'bad' || kind === 'warn';

function ofWorkflows(works) {
	if (works?.failure) {
		return [{ kind: 'warn', text: 'unknown', subject: 'Workflows', why: works.failure }];
	}
	const total = (state) => works?.causes.reduce((sum, cause) => sum + cause[state], 0);
	return [[works?.count.FAILED, 'bad', 'failed'], [works?.count.STUCK, 'bad', 'stuck'], [total('retrying'), 'warn', 'retrying'],
		[total('undone'), 'warn', 'undone after a failure in the last hour']]
		.filter(([number]) => number > 0)
		.map(([number, kind, text]) => ({ kind, summary: `${count(number)} ${text}` }));
}

function ofCluster(cluster) {
	const whole = cluster.instances ? null : verdict(pictures(cluster));
	return [...(whole?.kind === 'bad' ? [{ kind: 'bad', text: 'no leader', subject: 'The cluster', why: whole.text }] : []),
		...instanceRows(cluster).map((row) => ({ ...row.state, subject: row.name }))];
}

/** All that is wrong, the worst first, each with the page that has more about it. */
export function problems({ cluster, inventory, works, methods: durable }) {
	const on = (page, all) => all.filter(isTrouble).map((one) => ({ page, ...one }));
	return [...on('instances', ofCluster(cluster)), ...on('workflows', ofWorkflows(works)),
		...on('workflows', durable.map((one) => ({ ...methodState(one), subject: `The method ${one.method}`, query: { method: one.method } }))),
		...on('listeners', inventory.listeners.map((one) => ({ ...listenerState(one, cluster, inventory), subject: `The ${one.kind} ${one.name}` }))),
		...on('jobs', inventory.jobs.map((job) => ({ ...jobState(job, inventory), subject: `The job ${brief(job.method)}` })))]
		.sort((a, b) => (a.kind !== 'bad') - (b.kind !== 'bad'));
}

function summary(all, others) {
	const works = all.filter((one) => one.summary).map((one) => one.summary).join(', ');
	const rest = others.length > 0 && `${counted(others.length, works ? 'other problem' : 'problem')} ${others.length === 1 ? 'needs' : 'need'} attention.`;
	return all.length === 0 ? alert('good', 'Nothing needs attention.') : alert(all[0].kind, works && `Workflows: ${works}. `, rest);
}

/** A column for each minute. Sagas that undo themselves count as cancelled. */
function lastHour({ DONE: { minutes: done }, CANCELLED: { minutes: cancelled } }) {
	const sum = (numbers) => count(numbers.reduce((a, b) => a + b));
	const most = Math.max(...done.map((number, i) => number + cancelled[i]));
	const part = (i, kind, below, number) => h('rect', { class: kind, x: i + 0.1, width: 0.8, y: 100 * (1 - (below + number) / most), height: 100 * number / most });
	return most > 0 && card(`In the last hour: ${sum(done)} done, ${sum(cancelled)} cancelled`,
		h('svg', { class: 'bar hour', viewBox: `0 0 ${done.length} 100`, preserveAspectRatio: 'none', 'aria-hidden': 'true' }, done.map((number, i) => h('g', {},
			h('title', {}, `${done.length - 1 - i} min ago: ${count(number)} done, ${count(cancelled[i])} cancelled`),
			part(i, 'good', 0, number), part(i, 'warn', number, cancelled[i])))),
		h('div', { class: 'row apart' }, h('small', {}, '1 h ago'), h('small', {}, `up to ${count(most)} a minute`), h('small', {}, 'now')));
}

function area(page, title, lines) {
	return h('a', { class: 'card area', href: href(page) }, h('h2', {}, title), lines.map((line) => h('div', {}, line)));
}

function areas({ cluster, inventory, found }) {
	const listeners = (kind) => counted(inventory.listeners.filter((one) => one.kind === kind).length, kind);
	const own = inventory.logs.filter((log) => !log.name.startsWith('omnipaxos.'));
	return h('section', { class: 'nodes' },
		area('instances', 'Instances', [counted(instanceRows(cluster).length, 'instance'), cluster.instances ? 'on one database' : counted(cluster.nodes.filter((node) => node.votes).length, 'voter')]),
		area('jobs', 'Jobs and locks', [counted(inventory.jobs.length + (found?.schedules?.length ?? 0), 'scheduled job'), inventory.locks && `${counted(inventory.locks.total, 'lock')} held`]),
		area('listeners', 'Projections and effects', [listeners('projection'), listeners('effect')]),
		area('states', 'States', [counted(own.filter((log) => log.state).length, 'state'), counted(own.filter((log) => !log.state).length, 'plain log')]));
}

const hasWorkflows = ({ count: open, ended }) => [...Object.values(open), ended.DONE.total, ended.CANCELLED.total].some((number) => number > 0);

export function overview(data) {
	const { cluster, inventory, works } = data;
	const plain = inventory.logs.filter((log) => !log.state).map((log) => log.name);
	const all = problems(data);
	const others = all.filter((one) => one.subject);
	return h('main', {}, h('header', {}, summary(all, others)),
		works?.count && (plain.length === 0 || hasWorkflows(works)) && counts(works, data.methods),
		others.length > 0 && card('Needs attention', h('ul', { class: 'history problems' }, others.map((one) => h('li', {},
			h('div', { class: 'row' }, pill(one), h('a', { href: href(one.page, one.query) }, breakable(one.subject))), one.why && note(breakable(brief(one.why))))))),
		works?.causes?.length > 0 && card('Why workflows fail', causes(works.causes, CAUSES, cluster)),
		plain.includes(cluster.log) && glance(cluster, plain),
		methods(data.methods, cluster),
		works?.ended && lastHour(works.ended),
		areas(data));
}
