import { count, h } from './dom.js';
import { request } from './request.js';

let shown = null;

/** The log itself: asked for by the user, and left alone until then. */
export function entries(place, cluster, isWanted) {
	const log = cluster.log;
	const wanted = isWanted && cluster.showsEntries ? log : null;
	if (shown === wanted) {
		return;
	}
	shown = wanted;
	place.replaceChildren();
	if (wanted === null) {
		return;
	}
	const table = h('div', { class: 'scroll rows', tabindex: 0, 'aria-label': 'Entries found', 'aria-live': 'polite' });
	const form = h('form', { class: 'row' },
		h('label', {}, 'From index ', h('input', { name: 'from', inputmode: 'numeric', pattern: '[0-9]*', size: 12, placeholder: 'newest', autocomplete: 'off' })),
		h('label', {}, 'with the text ', h('input', { name: 'text', size: 24, autocomplete: 'off' })),
		h('button', { class: 'main' }, 'Show'));
	form.addEventListener('submit', (event) => {
		event.preventDefault();
		load(table, log, Object.fromEntries(new FormData(form)));
	});
	place.append(h('section', { class: 'card' }, h('h2', {}, 'Entries'), form, table));
}

async function load(table, log, { from, text }) {
	const query = new URLSearchParams({ log, ...(from && { from }), ...(text && { text }) });
	table.replaceChildren(h('p', { class: 'soft' }, 'Reading …'));
	try {
		const page = await request(`entries?${query}`);
		table.replaceChildren(h('div', {}, page.entries.length === 0 ? h('p', { class: 'soft' }, 'Nothing found.')
			: h('table', {}, h('thead', {}, h('tr', {}, h('th', {}, 'Index'), h('th', {}, 'Entry'))),
				h('tbody', {}, page.entries.map((entry) => h('tr', {}, h('td', {}, count(entry.index)),
					h('td', { class: entry.kind === 'value' ? 'value' : 'soft' }, entry.text))))),
			page.next !== null && h('button', { type: 'button', 'data-next': page.next }, page.searched
				? `Search on from ${count(page.next)}` : 'More')));
		table.querySelector('[data-next]')?.addEventListener('click', () => load(table, log, { from: String(page.next), text }));
	}
	catch (failure) {
		table.replaceChildren(h('p', { class: 'bad' }, failure.name === 'Error' ? failure.message : 'This node has not answered.'));
	}
}
