/** Type-checks the lab service against the page's replacements of Node's modules. Argument: the compiler's script. */
import { spawnSync } from "node:child_process";

/** The service imports these parts of src/main, but the page never runs them. */
const leftOut = [
	"pictures/picture-client.ts",
	"sandbox/module-client.ts",
	"sandbox/process/",
	"sandbox/python/",
	"sandbox/wasi/",
	"session-store/recorder-client.ts",
	"simulation/cluster-thread.ts",
	"teaching/marking/archives.ts",
	"teaching/marking/workbook.ts",
	"threads/coupling/",
	"threads/nodes/",
];

const args = [...process.argv.slice(2), "-p", "tsconfig.page.json", "--singleThreaded", "--pretty", "false"];
const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
// The further lines of a diagnostic are indented.
const diagnostics = stdout.split(/^(?=\S)/m);
const report =
	diagnostics.filter((text) => !leftOut.some((path) => text.startsWith(`src/main/${path}`))).join("") + stderr;
process.stdout.write(report);
process.exitCode = report === "" && (status === 0 || stdout !== "") ? 0 : 1;
