/* Reads what the chosen page needs, and shows it. */

import { act } from './actions.js';
import { h, morph } from './dom.js';
import { entries } from './entries.js';
import { instances, jobs, listeners, states } from './inventory.js';
import { overview, problems } from './overview.js';
import { alert, setClock } from './parts.js';
import { protocol } from './protocol.js';
import { read } from './request.js';
import { href, route, WORK_LOG } from './route.js';
import { workflow } from './workflow.js';
import { listQuery, workflows } from './workflows.js';

const PERIOD_MILLIS = 1000;
const LONGEST_PERIOD_MILLIS = 10000;

/** `asks` returns what a page needs from the endpoint of the workflows. */
const PAGES = new Map([
	['', { title: 'Overview', view: overview, asks: () => ({ view: 'schedules' }) }],
	['instances', { title: 'Instances', view: instances }],
	['workflows', { title: 'Workflows', view: workflows, asks: listQuery }],
	['workflow', { below: 'workflows', view: workflow, asks: ({ id = '' }) => ({ id }) }],
	['jobs', { title: 'Jobs and locks', view: jobs, asks: () => ({ view: 'schedules' }) }],
	['listeners', { title: 'Projections and effects', view: listeners }],
	['states', { title: 'States', view: states }],
	['protocol', { title: 'Protocol', view: protocol }],
]);

const NOT_EXPOSED = 'Add \'omnipaxoswork\' to \'management.endpoints.web.exposure.include\' to see the workflows.';

const root = document.getElementById('page');

let shown = null;
let requests = 0;

function menu(data, current) {
	const all = problems(data);
	const mark = (name) => ['bad', 'warn'].find((kind) => all.some((one) => one.page === name && one.kind === kind));
	return h('nav', { class: 'menu', 'aria-label': 'Pages' }, h('strong', {}, data.cluster.cluster),
		[...PAGES].filter(([, { title }]) => title).map(([name, { title }]) => h('a', { href: href(name), 'aria-current': name === current && 'page' },
			title, mark(name) && h('span', { class: `dot ${mark(name)}`, role: 'img', 'aria-label': 'needs attention' }))));
}

function show(name, data) {
	const { title, below, view } = PAGES.get(name);
	document.title = `${title ?? 'Workflow'} · ${data.cluster.cluster} · OmniPaxos`;
	if (data.cluster.logs.length === 0) {
		root.replaceChildren(h('p', { class: 'wait' }, 'This instance has no log yet: its application defines none.'));
		return;
	}
	if (!root.querySelector('main')) {
		root.replaceChildren(h('nav'), h('main'), h('div', { id: 'entries' }));
	}
	const [navigation, main, rest] = root.children;
	morph(navigation, menu(data, below ?? name));
	if (shown?.hash === location.hash || (shown?.name === name && document.activeElement.matches('[role=search] *'))) {
		morph(main, view(data));
	}
	else {
		main.replaceWith(view(data));
		scrollTo(0, 0);
	}
	entries(rest, data.cluster, name === 'protocol');
	shown = { name, hash: location.hash, cluster: data.cluster };
}

/** What is shown stays, but must not be taken for the present. */
function showFailure(text) {
	const main = root.querySelector('main');
	if (main) {
		main.querySelectorAll('.verdict').forEach((verdict) => verdict.remove());
		main.className = 'stale';
		main.prepend(alert('bad', text));
	}
	else {
		root.replaceChildren(h('p', { class: 'wait' }, text));
	}
}

async function readWorks(cluster, query) {
	if (!query || !cluster.logs?.includes(WORK_LOG)) {
		return null;
	}
	const answer = cluster.works ? await read(cluster.works.path, query) : { failure: NOT_EXPOSED };
	// Behind a load balancer, an instance that ignores the view may answer.
	return query.view && answer.count && answer.works ? { failure: 'An instance of an earlier release has answered.' } : answer;
}

async function refresh() {
	const number = ++requests;
	const { page, query } = route();
	const name = PAGES.has(page) ? page : '';
	const [cluster, inventory] = await Promise.all([read('cluster', { log: query.log ?? '' }), read('inventory')]);
	const [works, queues, found, bulk] = await Promise.all([{ view: 'causes' }, { view: 'methods' }, PAGES.get(name).asks?.(query),
		name === 'workflows' && { view: 'changes' }].map((one) => readWorks(cluster, one)));
	if (number !== requests) {
		return;
	}
	if (cluster.failure ?? inventory.failure) {
		showFailure(cluster.failure ?? inventory.failure);
		return;
	}
	setClock(inventory.now);
	show(name, { cluster, inventory, works, methods: queues?.methods ?? [], found, changes: bulk?.changes ?? [], query });
}

let timer = null;

/** An instance that takes long to answer is asked less often. */
async function run() {
	clearTimeout(timer);
	const begun = performance.now();
	try {
		await refresh();
	}
	finally {
		clearTimeout(timer);
		if (!document.hidden) {
			timer = setTimeout(run, Math.min(LONGEST_PERIOD_MILLIS, Math.max(PERIOD_MILLIS, 4 * (performance.now() - begun))));
		}
	}
}

document.addEventListener('click', async ({ target }) => {
	const button = target.closest('button[data-do]');
	if (button) {
		await act(button, shown.cluster);
		await run();
	}
});
document.addEventListener('visibilitychange', run);
addEventListener('hashchange', run);

run();
