/* What several pages are made of. */

import { count, h, span } from './dom.js';

/** Users know the number of a node, or the name of its host. */
export const label = (name) => (/^\d+$/.test(name) ? `Node ${name}` : name);

let clockOffset = 0;

/** Ages are measured by the clock of the instance. */
export function setClock(time) {
	clockOffset = Date.parse(time) - Date.now();
}

export const now = () => Date.now() + clockOffset;

function relative(time, phrase) {
	const date = new Date(time);
	const millis = Math.abs(now() - date);
	return h('time', { datetime: date.toISOString(), title: date.toLocaleString() },
		phrase(millis < 10000 ? `${Math.round(millis / 1000)} s` : span(millis), date > now()));
}

export const age = (time) => time && relative(time, (text) => text);
export const ago = (time) => time && relative(time, (text) => `${text} ago`);
export const due = (time) => time && relative(time, (text, isAhead) => (isAhead ? `in ${text}` : 'now'));

/** Lets a long name break between its parts, and not in the middle of a word. */
export const breakable = (text) => (text ?? '').split(/(?<=[./$_])(?=\p{L})|(?=\()/u).map((part) => [part, h('wbr')]);

/** Leaves out the packages of the classes in a text, and writes the ends of waits in local time. */
export const brief = (text) => (text ?? '').replace(/(?<![\w./@-])(?:[a-z]\w*\.){2,}(?=[A-Z])/g, '')
	.replace(/(?<=until |since )\d{4}-[\d-]{5}T[\d:.]+Z/g, (time) => new Date(time).toLocaleString());

export const pill = ({ kind, text }) => h('span', { class: `pill ${kind}` }, text);

export const note = (...text) => h('p', { class: 'soft' }, text);

export const alert = (kind, ...text) => h('p', { class: `verdict ${kind}`, role: 'status' }, text);

export const card = (title, ...content) => h('section', { class: 'card' }, title && h('h2', {}, title), content);

export const page = (title, ...content) => h('main', {}, h('header', {}, h('h1', {}, title)), content);

export const tile = (link, title, number, kind, isCurrent) => h('a', { class: `tile ${number > 0 ? kind : ''}`, href: link, 'aria-current': isCurrent && 'true' },
	h('strong', {}, count(number)), ' ', title);

/** A table whose rows become blocks on a narrow screen. Each column has a title and a function for its cells. */
export function table(items, columns, empty) {
	const all = Object.entries(columns);
	return items.length === 0 ? note(empty) : h('div', { class: 'scroll' }, h('table', { class: 'list' },
		h('thead', {}, h('tr', {}, all.map(([title]) => h('th', { scope: 'col' }, title)))),
		h('tbody', {}, items.map((item) => h('tr', {}, all.map(([title, cell]) => h('td', { 'data-title': title }, h('div', {}, cell(item)))))))));
}

const opened = new Set();

document.addEventListener('click', ({ target }) => {
	const details = target.closest('summary')?.parentElement;
	if (details) {
		opened[details.open ? 'delete' : 'add'](details.dataset.key);
	}
});

/** Something to unfold, which stays open while the page changes. */
export const fold = (key, summary, ...content) => h('details', { 'data-key': key, open: opened.has(key) }, h('summary', {}, summary), content);
