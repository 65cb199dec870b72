/* The address of a page holds all that the operator has chosen, so that it can be shared. */

export const WORK_LOG = 'omnipaxos.work';

/** Leaves out the empty values of a query. */
export const given = (query) => Object.fromEntries(Object.entries(query).filter(([, value]) => value));

export function href(page, query = {}) {
	const text = new URLSearchParams(given(query)).toString();
	return `#/${page}${text && '?'}${text}`;
}

/** The page of the address. Earlier releases had the name of a log there. */
export function route() {
	const [, page, query] = /^#\/(\w*)\??(.*)$/.exec(location.hash || '#/') ?? [];
	const parse = (text) => Object.fromEntries(new URLSearchParams(text));
	if (page !== undefined) {
		return { page, query: parse(query) };
	}
	const log = location.hash.slice(1);
	return log === WORK_LOG ? { page: 'workflows', query: {} } : { page: 'protocol', query: parse(`log=${log}`) };
}
