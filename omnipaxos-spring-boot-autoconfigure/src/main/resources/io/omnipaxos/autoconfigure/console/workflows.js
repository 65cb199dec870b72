/* The list of workflows, and their failures by cause. */

import { count, counted, h } from './dom.js';
import { methods } from './methods.js';
import { age, ago, alert, breakable, brief, card, fold, note, page, pill, table, tile } from './parts.js';
import { given, href, route } from './route.js';

const PAGE_SIZE = 50;

const KINDS = { FAILED: 'bad', STUCK: 'bad', WAITING: 'calm', RUNNING: 'busy', DONE: 'good', CANCELLED: 'calm' };

export const hasEnded = ({ state }) => state === 'DONE' || state === 'CANCELLED';

/** The state of a workflow or a step, unless that would hide a failure. */
export function condition({ state, blockedBy, cause, detail }) {
	if (detail === 'undone') {
		return { kind: 'warn', text: detail };
	}
	if (KINDS[state] !== 'bad' && (blockedBy ?? cause)) {
		return { kind: 'warn', text: blockedBy ? 'blocked' : 'retrying' };
	}
	return { kind: KINDS[state], text: detail ?? state.toLowerCase() };
}

/** The beginning of a generated id tells it from the others. */
const short = (id) => id.replace(/^(job~[\da-f]{8})[\da-f-]{28}(@\d+)?/, '$1…');

export const link = (id) => h('a', { href: href('workflow', { id }), title: short(id) !== id && id }, breakable(short(id)));

const filterOf = ({ state, prefix, method, step, cause }) => given({ state, prefix, method, step, cause });

export const listQuery = (query) => ({ view: 'latest', limit: PAGE_SIZE, offset: query.offset ?? 0, ...filterOf(query) });

document.addEventListener('change', ({ target }) => {
	if (target.closest('[role=search]')) {
		location.hash = href('workflows', { ...filterOf(route().query), [target.name]: target.value });
	}
});

/** A queued workflow has the state RUNNING or WAITING, so the tiles say if they include any. */
export function counts({ count: open, ended }, durable, current) {
	const numbers = { ...open, DONE: ended.DONE.total, CANCELLED: ended.CANCELLED.total };
	const sum = (name) => durable.reduce((total, one) => total + one[name], 0);
	const title = (state) => {
		const name = state.toLowerCase();
		const isMixed = ['RUNNING', 'WAITING'].includes(state) && sum('queued') > 0 && numbers[state] > sum(name);
		const mixed = state === 'RUNNING' || sum(name) > 0 ? `${name} or queued` : 'queued';
		return isMixed ? mixed : name;
	};
	return h('section', { class: 'tiles', 'aria-label': 'Workflows' }, Object.keys(KINDS)
		.map((state) => tile(href('workflows', { state }), title(state), numbers[state], KINDS[state] === 'bad' ? 'bad' : '', state === current)));
}

function together(filter, total, which) {
	const button = (operation, text) => h('button', { 'data-do': operation, 'data-filter': JSON.stringify(filter), 'data-total': total, 'data-which': which }, text);
	return h('div', { class: 'row actions' }, !['RUNNING', 'QUEUED'].includes(filter.state) && button('retry-all', 'Retry all …'),
		Object.keys(filter).length > 0 && button('cancel-all', 'Cancel all …'));
}

export const sizeOf = (cause) => cause.failed + cause.stuck + cause.retrying;

function group(cause, hasButtons) {
	return h('li', { class: 'cause' },
		h('a', { class: 'sizes', href: href('workflows', { cause: cause.key }), title: 'List these workflows' },
			[['failed', 'bad'], ['stuck', 'bad'], ['retrying', 'warn'], ['undone', 'warn']].map(([state, kind]) => cause[state] > 0 && pill({ kind, text: `${count(cause[state])} ${state}` }))),
		h('div', {}, h('a', { class: 'reason', href: href('workflow', { id: cause.example }) }, breakable(brief(cause.reason))),
			note(cause.line && [h('code', {}, breakable(brief(cause.line))), ' · '], breakable(cause.methods.join(', ')), ' · for ', age(cause.since), ' · ',
				h('a', { href: href('workflows', { cause: cause.key }) }, 'list'))),
		hasButtons && sizeOf(cause) > 0 && together({ cause: cause.key }, sizeOf(cause), brief(cause.reason)));
}

export function causes(all, most, cluster) {
	const list = (some) => h('ul', { class: 'history' }, some.map((cause) => group(cause, cluster.works.writable)));
	return [list(all.slice(0, most)), all.length > most && fold('causes', counted(all.length - most, 'rarer cause'), list(all.slice(most)))];
}

function search(filter) {
	const field = (name, title) => h('input', { type: 'search', name, value: filter[name], placeholder: title, 'aria-label': title, autocomplete: 'off' });
	return h('div', { class: 'row', role: 'search' }, field('prefix', 'Id begins with'),
		h('select', { name: 'state', 'aria-label': 'State' }, h('option', { value: '' }, 'Any state'),
			[...Object.keys(KINDS), 'QUEUED'].map((one) => h('option', { value: one, selected: one === filter.state?.toUpperCase() }, one.toLowerCase()))),
		field('method', 'Method'), field('step', 'Step'));
}

function rows(works, filter) {
	const narrow = (name, value) => value && h('a', { class: 'quiet', href: href('workflows', { ...filter, [name]: value }), title: `Only this ${name}` }, breakable(value));
	return table(works, {
		Id: (work) => link(work.id),
		State: (work) => pill(condition(work)),
		For: (work) => age(condition(work).text === 'retrying' ? work.failingSince : work.since),
		Method: (work) => narrow('method', work.method),
		Step: (work) => narrow('step', work.step),
		Started: (work) => ago(work.started),
		Reason: (work) => (work.blockedBy ?? work.behind ? ['waits for ', link(work.blockedBy ?? work.behind)] : work.reason && h('span', { class: 'soft clamp' }, breakable(brief(work.reason)))),
	}, Object.keys(filter).length > 0 ? 'No workflow matches.' : 'No workflow was started in the last seven days.');
}

function pager(filter, offset, { total, works }) {
	const to = (next, text) => h('a', { href: href('workflows', { ...filter, offset: Math.max(0, next) }) }, text);
	return h('div', { class: 'row pager' }, works.length > 0 && h('span', { class: 'soft' }, `${count(offset + 1)} to ${count(offset + works.length)} of ${count(total)}`),
		offset > 0 && to(Math.min(offset, total) - PAGE_SIZE, '← Newer'), offset + works.length < total && to(offset + PAGE_SIZE, 'Older →'));
}

const describe = (filter) => Object.entries(filter).map(([name, value]) => `${name}: ${value}`).join(', ');

/** The latest retries and cancellations of many workflows, and all that still run. */
function progress(changes) {
	const shown = changes.filter((one) => one.state !== 'DONE' || one.changed > 0).filter((one, index) => index < 3 || one.state === 'RUNNING');
	return shown.length > 0 && card('Operations', table(shown, {
		Operation: (one) => [one.operation, note(breakable(describe(filterOf(one.selection))))],
		Status: (one) => [pill({ kind: KINDS[one.state] ?? 'bad', text: one.state.toLowerCase() }), one.reason && note(brief(one.reason))],
		Workflows: (one) => (one.state === 'DONE' ? count(one.changed) : `${count(one.changed)} of about ${count(one.expected)}`),
		Begun: (one) => ago(one.begun),
		Ended: (one) => one.state !== 'RUNNING' && ago(one.updated),
	}));
}

export function workflows({ cluster, works, methods: durable, found, changes, query }) {
	if (!works?.count) {
		return page('Workflows', works ? alert('warn', works.failure) : note('The application has no @Durable methods.'));
	}
	const filter = filterOf(query);
	const cause = works.causes.find(({ key }) => key === filter.cause);
	const which = describe({ ...filter, ...(cause && { cause: brief(cause.reason) }) });
	const pages = () => pager(filter, Number(query.offset ?? 0), found);
	return page('Workflows', counts(works, durable, filter.state), progress(changes),
		methods(durable.filter(({ method }) => method === filter.method || Object.keys(filter).length === 0), cluster),
		filter.cause && card('With this cause', cause && h('ul', { class: 'history' }, group(cause, false)),
			h('a', { href: href('workflows', { ...filter, cause: null }) }, 'Show workflows with any cause')),
		h('section', { class: 'card works' },
			h('div', { class: 'row apart' }, search(filter),
				cluster.works.writable && found.total > 0 && !hasEnded(filter) && (!cause || sizeOf(cause) > 0) && together(filter, (filter.state ?? filter.cause) && found.total, which)),
			found.failure ? alert('bad', found.failure) : [pages(), rows(found.works, filter), found.total > PAGE_SIZE && pages()]));
}
