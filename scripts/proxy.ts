/** Sends the scripts' downloads through the proxy that `npm ci` used. Node ignores a proxy unless it is told to use one. */

/** The proxy variables, completed from npm's settings, and the switch that makes a new Node process obey them. */
export function proxyVariables(): NodeJS.ProcessEnv {
	const { env } = process;
	const npmProxy = [env.npm_config_https_proxy, env.npm_config_proxy].find((url = "") => URL.canParse(url));
	return {
		NODE_USE_ENV_PROXY: "1",
		HTTP_PROXY: env.http_proxy || env.HTTP_PROXY || npmProxy,
		HTTPS_PROXY: env.https_proxy || env.HTTPS_PROXY || npmProxy,
		// npm separates the items of a list by empty lines.
		NO_PROXY: env.no_proxy || env.NO_PROXY || env.npm_config_noproxy?.replaceAll("\n\n", ","),
	};
}
