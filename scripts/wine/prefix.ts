/** Sets up a Wine prefix with Windows' Node, once per user, in the user's cache. */
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join, win32 } from "node:path";
import { promisify } from "node:util";

const runProgram = promisify(execFile);

/** Older than Quorate requires, because Node 24 and 26 do not start in Wine 8. */
const nodeVersion = "22.22.2";

export const nodeFolder = "C:\\nodejs";

/** With an accent, like the temporary folder of many users. */
const tempFolderNames = ["users", "Jörg", "Temp"];

export function wineEnvironment(prefix: string): NodeJS.ProcessEnv {
	return {
		...process.env,
		WINEPREFIX: prefix,
		WINEPATH: nodeFolder,
		WINEDEBUG: "-all",
		// No download of Mono or Gecko, and no entries in the user's menu.
		WINEDLLOVERRIDES: "mscoree,mshtml,winemenubuilder.exe=",
		DISPLAY: undefined,
		WAYLAND_DISPLAY: undefined,
		// Linux's npm and Chromium are out of reach.
		npm_lifecycle_event: undefined,
		INIT_CWD: undefined,
		QUORATE_CHROMIUM: undefined,
		// Wine encodes file names by the locale.
		LC_ALL: "C.UTF-8",
	};
}

/** @returns a name such as `wine-8.0` */
async function readWineVersion(): Promise<string> {
	return (await runProgram("wine", ["--version"])).stdout.trim().replace(/\s.*/s, "");
}

/**
 * Wine's server begins to shut down when its last program ends. A program that starts meanwhile can lose its connection
 * to it, so call this between two programs. The server also saves the registry when it exits.
 */
export async function waitForServerExit(prefix: string): Promise<void> {
	await runProgram("wineserver", ["--wait"], { env: wineEnvironment(prefix) });
}

async function installNode(prefix: string): Promise<void> {
	const channel = ["--override-channels", "--channel", "conda-forge"];
	const target = ["--prefix", join(prefix, "drive_c", "nodejs"), "--platform", "win-64"];
	const args = ["create", "--yes", "--quiet", "--always-copy", ...channel, ...target, `nodejs==${nodeVersion}`];
	// With a package cache of its own, the download leaves no second copy behind.
	const scratchFolder = join(prefix, "scratch");
	await runProgram(process.env.MAMBA_EXE || "micromamba", args, {
		env: { ...process.env, CONDA_PKGS_DIRS: scratchFolder },
	});
	rmSync(scratchFolder, { recursive: true, force: true });
}

async function setUp(prefix: string): Promise<void> {
	const env = wineEnvironment(prefix);
	await runProgram("wine", ["winecfg", "-v", "win10"], { env });
	await waitForServerExit(prefix);
	mkdirSync(join(prefix, "drive_c", ...tempFolderNames), { recursive: true });
	const tempFolder = win32.join("C:\\", ...tempFolderNames);
	await runProgram("wine", ["reg", "add", "HKCU\\Environment", "/v", "TEMP", "/d", tempFolder, "/f"], { env });
	await installNode(prefix);
	await waitForServerExit(prefix);
}

/**
 * @returns the path of the prefix
 * @throws Error without Wine or micromamba, or if one of them fails
 */
export async function providePrefix(): Promise<string> {
	const cache = process.env.XDG_CACHE_HOME || join(homedir(), ".cache");
	const prefix = join(cache, "quorate", "wine", `${await readWineVersion()}-node-${nodeVersion}`);
	if (existsSync(prefix)) return prefix;
	process.stdout.write(`Setting up Wine with Node ${nodeVersion} from conda-forge, in ${prefix}\n`);
	mkdirSync(dirname(prefix), { recursive: true });
	const staging = mkdtempSync(`${prefix}.`);
	try {
		await setUp(staging);
		// A concurrent run may have finished first.
		if (!existsSync(prefix)) renameSync(staging, prefix);
	} finally {
		rmSync(staging, { recursive: true, force: true });
	}
	return prefix;
}

/**
 * Rolldown, and so Vite and Vitest, import one function from a library that Wine 8 lacks. This links a library that
 * forwards it to the older function for random bytes.
 */
export async function provideRandomLibrary(prefix: string): Promise<void> {
	const library = join(prefix, "drive_c", "windows", "system32", "bcryptprimitives.dll");
	if (existsSync(library)) return;
	const definition = join(prefix, "bcryptprimitives.def");
	writeFileSync(definition, "EXPORTS\nProcessPrng = advapi32.SystemFunction036\n");
	await runProgram("ld", ["-m", "i386pep", "--shared", "-e", "0", "-o", library, definition]);
}
