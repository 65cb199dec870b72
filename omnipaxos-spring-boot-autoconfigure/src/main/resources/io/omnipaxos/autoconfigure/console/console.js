import { h, morph } from './dom.js';
import { entries } from './entries.js';
import { request } from './request.js';
import { view } from './view.js';
import { readWorks, worksFilter } from './works.js';

const PERIOD_MILLIS = 1000;

const page = document.getElementById('page');
const dialog = document.getElementById('question');
const news = document.getElementById('news');

let cluster = null;

function show() {
	document.title = `${cluster.cluster} · OmniPaxos`;
	if (cluster.logs.length === 0) {
		page.replaceChildren(h('p', { class: 'wait' }, 'This node has no log yet: its application defines none.'));
		return;
	}
	if (!page.querySelector('main')) {
		page.replaceChildren(h('main', {}), h('div', { id: 'entries' }));
	}
	morph(page.firstElementChild, view(cluster));
	entries(document.getElementById('entries'), cluster);
}

async function refresh() {
	try {
		const log = decodeURIComponent(location.hash.slice(1));
		const latest = await request(`cluster?${new URLSearchParams({ log })}`, { signal: AbortSignal.timeout(5000) });
		await readWorks(latest);
		cluster = latest;
		show();
	}
	catch (failure) {
		const text = failure.name === 'Error' ? failure.message
			: 'This node does not answer. The page continues when it does; every other node has the same page.';
		const shown = page.querySelector('.verdict');
		if (shown) {
			shown.className = 'verdict bad';
			shown.textContent = text;
		}
		else {
			page.replaceChildren(h('p', { class: 'wait' }, text));
		}
	}
}

function tell(text, kind) {
	const line = h('p', { class: kind }, text);
	news.append(line);
	setTimeout(() => line.remove(), kind === 'bad' ? 15000 : 6000);
}

const QUESTIONS = {
	lead: ({ name }) => ({ title: `Make ${name} the leader?`, text: 'Writes pause for a moment while it takes over.' }),
	drain: ({ name }) => ({ title: `Drain ${name}?`,
		text: 'It hands over the lead, so no write waits for an election when you stop it.' }),
	snapshot: () => ({ title: 'Take a snapshot on every node?', text: 'It replaces the decided entries. Writes continue.' }),
	trim: () => ({ title: 'Trim the log?', text: 'Entries below this index are permanently deleted on every node.',
		fields: [number('index', 'First index to keep')] }),
	add: () => ({ title: 'Add a node?', text: 'It must be running, with the settings of the others. It gets a vote once it has the log. Writes continue.',
		fields: [number('node', 'Its pid'),
			{ name: 'address', label: 'Its address, unless the others know it', type: 'url', placeholder: 'http://kv-4:8080' }] }),
	remove: () => ({ title: 'Remove a node?', text: 'It loses its vote, and can be stopped. Writes continue.',
		fields: [number('node', 'Its pid')] }),
	cancel: ({ work }) => ({ title: `Cancel ${work}?`, text: 'Its method undoes what it has done. This can\'t be reversed.' }),
	answer: ({ work, step }) => ({ title: `Answer ${work}?`, text: 'The first answer counts.',
		fields: delivery('answer', step) }),
	send: ({ work, step }) => ({ title: `Send a message to ${work}?`, text: 'It takes its messages in their order.',
		fields: delivery('message', step) }),
	'retry-all': ({ state }) => ({ title: 'Retry all these workflows?',
		text: `This retries every workflow that the filter selects and that is ${state?.toLowerCase() ?? 'failed or stuck'}, also on other pages.` }),
};

function delivery(what, step) {
	return [{ name: 'name', label: `Name of the ${what}`, value: step, required: true },
		{ name: 'value', label: 'A text, a number, true, false, or a record as a JSON object', required: true }];
}

/** The endpoint takes a record as the text of its JSON. */
function ofWorks(work, { value, ...answer }) {
	return { ...(work ? { id: work } : worksFilter()), ...answer, [value?.trim().startsWith('{') ? 'json' : 'value']: value };
}

function number(name, label) {
	return { name, label, inputmode: 'numeric', pattern: '[0-9]+', required: true };
}

/** Asks before anything changes; returns what is to be sent, or null. */
function ask(question) {
	return new Promise((resolve) => {
		dialog.replaceChildren(h('form', { method: 'dialog' },
			h('h2', {}, question.title), h('p', {}, question.text),
			question.fields?.map(({ label, ...attributes }) => h('p', {}, h('label', {}, `${label} `,
				h('input', { autocomplete: 'off', ...attributes })))),
			h('div', { class: 'row' }, h('button', { class: 'main', value: 'yes' }, 'Yes'),
				h('button', { value: 'no', formnovalidate: true }, 'No'))));
		dialog.onclose = () => {
			const form = dialog.querySelector('form');
			resolve(dialog.returnValue === 'yes' ? Object.fromEntries(new FormData(form)) : null);
			dialog.returnValue = '';
		};
		dialog.showModal();
	});
}

async function act(button) {
	const { do: operation, pid, work, step } = button.dataset;
	const question = QUESTIONS[operation]?.(button.dataset);
	const answer = question ? await ask(question) : {};
	if (!answer) {
		return;
	}
	button.disabled = true;
	const isOfWorks = Boolean(work) || operation === 'retry-all';
	try {
		const { message, done } = await request(isOfWorks ? cluster.works.path : 'operation', { method: 'POST',
			headers: { 'Content-Type': 'application/json', ...(cluster.csrf && { [cluster.csrf.name]: cluster.csrf.token }) },
			body: JSON.stringify({ operation, ...(isOfWorks ? ofWorks(work, answer) : { log: cluster.log, node: pid, ...answer }) }) });
		tell(message ?? `${done}.`, 'good');
	}
	catch (failure) {
		tell(failure.name === 'Error' ? failure.message
			: 'This node has not answered. The operation may have been executed: check before you repeat it.', 'bad');
	}
	await refresh();
}

document.addEventListener('click', (event) => {
	const button = event.target.closest('button[data-do]');
	if (button) {
		act(button);
	}
});
addEventListener('hashchange', refresh);
addEventListener('workschange', refresh);

async function run() {
	if (!document.hidden) {
		await refresh();
	}
	setTimeout(run, PERIOD_MILLIS);
}

run();
