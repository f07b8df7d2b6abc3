// Also runs under Wine.
/** A Python process reaches nothing on the real computer, even without the runtime's refusals. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { dirname } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { BareProcess, createBareEngine } from "../../support/programs/bare-processes.ts";
import { describeNeeding } from "../../support/system-needs.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const engine = createBareEngine();
const folder = new TempFolder();
afterAll(() => folder.remove());

const real = folder.file("real.txt");
const created = folder.file("created");
writeFileSync(real, "real");

/** @returns the statement's effects, or `refused` */
function attempt(statement: string): readonly string[] {
	const names = `real, created, folder = ${JSON.stringify([real, created, dirname(real)])}`;
	const code = `${names}\ntry: ${statement}\nexcept (OSError, ImportError, AttributeError): say("refused")`;
	return new BareProcess(engine, { code }).run().effects;
}

describeNeeding("jspi", "in a Python process", () => {
	test.each([
		"open(real).read()",
		"open(real, 'w').write('changed')",
		"open(created, 'w')",
		"os.stat(real)",
		"os.listdir(folder)",
		"os.remove(real)",
		"os.rename(real, created)",
		"os.mkdir(created)",
		"os.symlink(real, created)",
		"os.chdir(folder)",
		"os.read(0, 1)",
		"import subprocess; subprocess.run(['mkdir', created])",
		"os.fork()",
		"import ctypes",
		"import mmap",
		"import js",
		"import pyodide",
	])("%s is refused", (statement) => {
		expect(attempt(statement)).toEqual(["refused"]);
		expect(readdirSync(dirname(real))).toEqual(["real.txt"]);
		expect(readFileSync(real, "utf8")).toBe("real");
	});

	test("a shell command does not run", () => {
		expect(attempt("say(os.system('mkdir ' + created) != 0)")).toEqual(["True"]);
		expect(existsSync(created)).toBe(false);
	});

	test("the environment is not the real one", () => {
		expect(attempt("say(*sorted(os.environ))")).toEqual([
			"PYTHONDONTWRITEBYTECODE PYTHONHASHSEED PYTHONHOME PYTHONUTF8",
		]);
	});

	test("a connection to a listening server is refused", async () => {
		const server = createServer();
		onTestFinished(() => void server.close());
		await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
		const { port } = server.address() as AddressInfo;
		expect(attempt(`import _socket; _socket.socket().connect(("127.0.0.1", ${port}))`)).toEqual(["refused"]);
	});
});
