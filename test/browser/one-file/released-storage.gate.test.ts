/** The work that a released page kept in the browser opens in today's page. If this fails, change the product. */
import { expect, test } from "vitest";
import { summarizeLibrary } from "../../support/hosts/library-summary.ts";
import { readReleaseArchive } from "../../support/hosts/release-archive.ts";
import { connectToPage, runJob } from "./page-client.ts";
import { setUpPage } from "./page-fixture.ts";
import { dumpStorage, restoreStorage } from "./storage-dump.ts";

const fixture = setUpPage();
const files = readReleaseArchive("6c8c6553");
const read = (path: string): string => new TextDecoder().decode(files[path]);

test("the storage of release 6c8c6553 opens with all its work, and its session is verified", async () => {
	const { page } = await fixture.open("");
	const released = read("browser/storage.json");
	await restoreStorage(page, released);
	expect(JSON.parse(await dumpStorage(page))).toEqual(JSON.parse(released));
	const client = await connectToPage(page, fixture.folder.path);
	expect(await summarizeLibrary(client)).toEqual(JSON.parse(read("expected/browser.json")));

	const { sessions } = await client.call("sessions.list", {});
	const session = sessions[0]?.session ?? "";
	const job = await runJob(client, () => client.call("jobs.verify", { session, branch: null }));
	expect(job).toMatchObject({ state: "done", error: null, verdict: { result: "same" } });
});
