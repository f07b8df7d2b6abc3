/** Preload module for the built application: resolves `electron` to the stand-in in this folder. */
import { registerHooks } from "node:module";

const standInUrl = new URL("electron.ts", import.meta.url).href;

registerHooks({
	resolve: (specifier, context, next) =>
		specifier === "electron" ? { url: standInUrl, shortCircuit: true } : next(specifier, context),
});
