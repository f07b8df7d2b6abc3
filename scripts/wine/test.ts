/**
 * Builds Quorate with Windows' Node under Wine, and runs the files of test/tiers/wine.ts there. The arguments are those
 * of scripts/check.ts, as in `npm run test:full -- --wine src/main/files`.
 */
import { exitWithNpm } from "../under-npm.mjs";
import { provideRandomLibrary } from "./prefix.ts";
import { provideWindowsCheckout } from "./windows-checkout.ts";
import { WindowsNode } from "./windows-node.ts";

exitWithNpm();
const node = await WindowsNode.provide();
await provideRandomLibrary(node.prefix);
const { status } = await node.run(["scripts/check.ts", "wine", ...process.argv.slice(2)], {
	cwd: provideWindowsCheckout(node.prefix),
	env: { QUORATE_IS_WINE: "1" },
	isLive: true,
});
process.exitCode = status ?? 1;
