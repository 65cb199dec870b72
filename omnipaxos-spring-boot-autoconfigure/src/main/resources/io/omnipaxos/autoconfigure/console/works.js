import { count, h, span } from './dom.js';
import { request } from './request.js';

/** The log that has them. */
const LOG = 'omnipaxos.work';

const STATES = ['FAILED', 'STUCK', 'WAITING', 'RUNNING', 'DONE', 'CANCELLED'];

/** What the operator has chosen: the filter, the last id before each page, and the workflow whose steps are shown. */
let chosen = { filter: {}, pages: [], id: null };

function choose(change) {
	chosen = { ...chosen, ...change };
	dispatchEvent(new Event('workschange'));
}

/** The filter as the endpoint takes it. */
export const worksFilter = () => chosen.filter;

document.addEventListener('change', ({ target }) => {
	const form = target.closest('.works [role=search]');
	if (form) {
		const fields = [...form.querySelectorAll('[name]')].filter((field) => field.value !== '');
		choose({ filter: Object.fromEntries(fields.map((field) => [field.name, field.value])), pages: [] });
	}
});

document.addEventListener('click', ({ target }) => {
	const { steps, page, after } = target.closest('.works button')?.dataset ?? {};
	if (steps !== undefined) {
		choose({ id: chosen.id === steps ? null : steps });
	}
	else if (page) {
		choose({ pages: page === 'next' ? [...chosen.pages, after] : chosen.pages.slice(0, -1) });
	}
});

/** Adds the workflows of durable methods to what is known of the cluster, where their log is shown. */
export async function readWorks(cluster) {
	if (cluster.works && cluster.log === LOG) {
		const { filter, pages, id } = chosen;
		const ask = (query) => request(`${cluster.works.path}?${new URLSearchParams(query)}`, { signal: AbortSignal.timeout(4000) });
		const explain = (failure) => ({ failure: failure.name === 'Error' ? failure.message : 'This node does not answer.' });
		const [all, one] = await Promise.all([ask({ ...filter, ...(pages.length > 0 && { after: pages.at(-1) }) }).catch(explain),
			id !== null && ask({ id }).catch(explain)]);
		Object.assign(cluster.works, all, { one: one && { id, ...one } });
	}
}

function buttons(work, writable) {
	const button = (operation, text) => h('button', { 'data-do': operation, 'data-work': work.id, 'data-step': work.step }, text);
	const waits = ['WAITING', 'STUCK'].includes(work.state);
	return h('div', { class: 'row' }, h('button', { 'data-steps': work.id, 'aria-expanded': `${work.id === chosen.id}` }, 'Steps'),
		writable && !['DONE', 'CANCELLED'].includes(work.state) && [work.state !== 'RUNNING' && button('retry', 'Retry'),
			waits && (work.reason?.includes('waits for a message') ? button('send', 'Send …') : button('answer', 'Answer …')),
			button('cancel', 'Cancel …')]);
}

function failing(work) {
	return ['FAILED', 'STUCK'].includes(work.state);
}

const pill = (one) => h('td', {}, h('span', { class: `pill ${failing(one) ? 'bad' : 'good'}` }, one.state.toLowerCase()));
const since = (one) => h('td', { title: one.since }, span(Date.now() - Date.parse(one.since)));
const reason = (one) => h('td', { class: failing(one) ? 'bad' : 'soft' }, one.reason ?? '');

function table(titles, rows) {
	return h('table', {}, h('thead', {}, h('tr', {}, titles.map((title) => h('th', { scope: 'col' }, title)))), h('tbody', {}, rows));
}

/** A duration such as PT1M2.5S, in milliseconds. */
function millis(duration) {
	const [, hours = 0, minutes = 0, seconds = 0] = /^PT(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/.exec(duration) ?? [];
	return (hours * 3600 + minutes * 60 + Number(seconds)) * 1000;
}

function steps({ id, steps: all, failure }) {
	return h('div', { class: 'steps' }, h('h3', {}, `Steps of ${id}`),
		failure ? h('p', { class: 'bad' }, failure) : all.length === 0 ? h('p', { class: 'soft' }, 'This node has none of them.')
			: table(['Step', '', 'Attempts', 'Since', 'Took', 'Reason'], all.map((step) => h('tr', {}, h('td', {}, step.name), pill(step),
				h('td', {}, step.attempts > 0 ? count(step.attempts) : ''), since(step),
				h('td', {}, step.duration ? span(millis(step.duration)) : ''), reason(step)))));
}

/** The attributes restore the filter when the page of this log is shown again. */
function search(writable) {
	const { state } = chosen.filter;
	const field = (name, label) => h('input', { name, value: chosen.filter[name], placeholder: label, 'aria-label': label, autocomplete: 'off' });
	return h('div', { class: 'row', role: 'search' },
		h('select', { name: 'state', 'aria-label': 'State' }, h('option', { value: '' }, 'Any state'),
			STATES.map((one) => h('option', { value: one, selected: one === state }, one.toLowerCase()))),
		field('prefix', 'Id begins with'), field('method', 'Method'), field('step', 'Step'),
		writable && h('button', { 'data-do': 'retry-all', 'data-state': state, disabled: STATES.indexOf(state) > STATES.indexOf('WAITING') }, 'Retry all …'));
}

/** A table of workflows. Without a filter, those that have failed come first, then those that are stuck. */
export function works({ works: all }) {
	if (!all?.count && !all?.failure) {
		return null;
	}
	const shown = Object.values(all.works ?? {}).flat();
	return h('section', { class: 'card scroll works' }, h('h2', {}, 'Workflows'),
		all.failure ? h('p', { class: 'bad' }, `The workflows can't be shown: ${all.failure}`)
			: h('p', {}, `${count(all.count.FAILED)} failed, ${count(all.count.STUCK)} stuck, ${count(all.count.WAITING)} waiting, ${count(all.count.RUNNING)} running`),
		search(all.writable),
		shown.length > 0 && table(['Id', 'Method', '', 'Step', 'Since', 'Reason', ''], shown.flatMap((work) => [
			h('tr', {}, h('td', {}, work.id), h('td', {}, work.method), pill(work), h('td', {}, work.step ?? ''), since(work), reason(work),
				h('td', {}, buttons(work, all.writable))),
			all.one?.id === work.id && h('tr', {}, h('td', { colspan: 7 }, steps(all.one)))])),
		(chosen.pages.length > 0 || Boolean(all.next)) && h('div', { class: 'row' },
			h('button', { 'data-page': 'previous', disabled: chosen.pages.length === 0 }, 'Previous'),
			h('button', { 'data-page': 'next', 'data-after': all.next, disabled: !all.next }, 'Next')));
}
