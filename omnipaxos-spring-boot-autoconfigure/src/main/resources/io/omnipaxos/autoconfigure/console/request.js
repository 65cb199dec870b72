/* What the page asks its node. */

const DENIED = 'You have no access, or are signed out. Sign in, and load the page again.';

/** Returns the JSON of an answer; throws an Error that tells the user why there is none. */
export async function request(path, { headers, ...options } = {}) {
	// Without the second header, Spring Security has the browser ask for a password each time.
	const answer = await fetch(path, { ...options,
		headers: { Accept: 'application/json', 'X-Requested-With': 'XMLHttpRequest', ...headers } });
	const isJson = answer.headers.get('Content-Type')?.startsWith('application/json') ?? false;
	const body = isJson ? await answer.json() : null;
	// An answer of another kind is the page to sign in on.
	if (answer.ok && body) {
		return body;
	}
	const denied = answer.ok || answer.status === 401 || answer.status === 403;
	throw new Error(body?.message ?? body?.reason ?? (denied ? DENIED : `This instance answers with ${answer.status}.`));
}

/** Reads something that the page shows; returns `{ failure }` if that is not possible. */
export async function read(path, query = {}) {
	try {
		return await request(`${path}?${new URLSearchParams(query)}`, { signal: AbortSignal.timeout(10000) });
	}
	catch (failure) {
		return { failure: failure.name === 'Error' ? failure.message
			: 'This instance does not answer. The page continues when it does; every other instance has the same page.' };
	}
}
