/* What the buttons do. */

import { counted, h } from './dom.js';
import { request } from './request.js';

const dialog = document.getElementById('question');
const news = document.getElementById('news');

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
	trim: () => ({ title: 'Trim the log?', text: 'Entries below this index are permanently deleted on every node. To keep their data, take a snapshot instead.',
		fields: [number('index', 'First index to keep')] }),
	add: () => ({ title: 'Add a node?', text: 'It must be running, with the settings of the others. It gets a vote once it has the log. Writes continue.',
		fields: [number('node', 'Its pid'),
			{ name: 'address', label: 'Its address, unless the others know it', type: 'url', placeholder: 'http://kv-4:8080' }] }),
	remove: () => ({ title: 'Remove a node?', text: 'It loses its vote, and can be stopped. Writes continue.',
		fields: [number('node', 'Its pid')] }),
	cancel: ({ work }) => ({ title: `Cancel ${work}?`, text: 'Its method undoes what it has done. This can\'t be reversed.' }),
	answer: ({ work, topic }) => ({ title: `Answer '${topic}' of ${work}?`, text: 'The first answer counts.', fields: [VALUE] }),
	send: ({ work, topic }) => ({ title: `Send '${topic}' to ${work}?`, text: 'It takes its messages in their order.', fields: [VALUE] }),
	'retry-all': ({ total, which }) => ({ title: `Retry ${several(total)}?`, quote: which,
		text: 'Each continues at its failed steps. Steps that are done do not run again.' }),
	'cancel-all': ({ total, which }) => ({ title: `Cancel ${several(total)}?`, quote: which,
		text: 'This includes those that match by the time you confirm. Each undoes what it has done, which can\'t be reversed.' }),
	pause: ({ method, listener, kind }) => ({ title: `Pause ${method ?? listener}?`,
		text: method ? 'Running steps finish. Its workflows then wait on all instances, as do new ones, until you resume it.'
			: `It gets no events on ${kind === 'effect' ? 'any' : 'this'} instance until you resume it.` }),
	'run-now': ({ method }) => ({ title: `Run ${method} now?`, text: 'It gets the present time as its turn. The regular turns still follow.' }),
};

const VALUE = { name: 'value', label: 'A text, a number, true, false, or a JSON object or array', required: true };

const several = (total) => (total ? counted(Number(total), 'workflow') : 'the failed and stuck workflows');

/** The endpoint takes a record or a list as the text of its JSON. */
function ofWorks({ work, topic, filter, method }, { value }) {
	return filter ? JSON.parse(filter) : { id: work, method, name: topic, [/^\s*(\{|\[.*\]\s*$)/.test(value ?? '') ? 'json' : 'value']: value };
}

function number(name, label) {
	return { name, label, inputmode: 'numeric', pattern: '[0-9]+', required: true };
}

/** Asks before anything changes; returns what is to be sent, or null. */
function ask(question) {
	return new Promise((resolve) => {
		dialog.replaceChildren(h('form', { method: 'dialog' },
			h('h2', {}, question.title), question.quote && h('blockquote', {}, question.quote), h('p', {}, question.text),
			question.fields?.map(({ label, ...attributes }) => h('p', {}, h('label', {}, `${label} `,
				h('input', { autocomplete: 'off', ...attributes })))),
			h('div', { class: 'row' }, h('button', { class: 'main', value: 'yes' }, 'Yes'),
				h('button', { value: 'no', formnovalidate: true, autofocus: !question.fields }, 'No'))));
		dialog.onclose = () => {
			const form = dialog.querySelector('form');
			resolve(dialog.returnValue === 'yes' ? Object.fromEntries(new FormData(form)) : null);
			dialog.returnValue = '';
		};
		dialog.showModal();
	});
}

/** Asks, and posts the operation of a button. Its data are copied first, as the page may reuse the button. */
export async function act(button, cluster) {
	const data = { ...button.dataset };
	const { do: operation, pid, work, filter, log = cluster.log, listener } = data;
	const question = QUESTIONS[operation]?.(data);
	const answer = question ? await ask(question) : {};
	if (!answer) {
		return;
	}
	button.disabled = true;
	const isOfWorks = Boolean(work ?? filter ?? data.method);
	try {
		const { message, done } = await request(isOfWorks ? cluster.works.path : 'operation', { method: 'POST',
			headers: { 'Content-Type': 'application/json', ...(cluster.csrf && { [cluster.csrf.name]: cluster.csrf.token }) },
			body: JSON.stringify({ operation, ...(isOfWorks ? ofWorks(data, answer) : { log, node: pid, listener, ...answer }) }) });
		tell(message ?? `${done}.`, 'good');
	}
	catch (failure) {
		tell(failure.name === 'Error' ? failure.message
			: 'This instance has not answered. The operation may have been executed: check before you repeat it.', 'bad');
	}
}
