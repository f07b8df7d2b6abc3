/** The question about unsaved changes to an equal file. Its rules are tested in test/hosts/documents. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { recordPing } from "../../support/sessions/ping-session.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

test("an uploaded handout gets earlier unsaved notes only from a user who claims them", async () => {
	const { client, lab } = fixture;
	const path = join(fixture.folder, "handout.quorate");
	recordPing(path, { stopUs: 1_500_000 });
	const upload = async (): Promise<void> => {
		await lab.chooseFile(path, () => driver.button("Open a file…").click());
		await driver.clock.waitFor();
	};
	const leave = async (): Promise<void> => {
		await driver.home();
		await driver.button("Start page").click();
	};
	const listSessions = async (): Promise<string[]> =>
		(await client.call("sessions.list", {})).sessions.map(({ session }) => session);
	const countNotes = async (): Promise<number[]> => {
		const replies = await Promise.all((await listSessions()).map((session) => client.call("notes.list", { session })));
		return replies.map(({ notes }) => notes.length).toSorted();
	};
	const question = driver.page.getByRole("dialog", { name: "Is this your unsaved work?" });
	const note = driver.page.getByText("The first student's answer");

	await upload();
	const [session = ""] = await listSessions();
	await client.call("notes.add", { session, branch: 0, eventIndex: -1, text: "The first student's answer" });
	await leave();

	await upload();
	await question.getByText("handout.quorate").waitFor();
	await driver.button("No, use the file as it is").click();
	await question.waitFor({ state: "detached" });
	expect(await countNotes()).toEqual([0, 1]);
	await leave();

	await upload();
	await driver.button("Yes, continue it").click();
	// The upload's own session is deleted once the earlier one is shown.
	await expect.poll(async () => (await listSessions()).length).toBe(2);
	await driver.showPanel("Notes");
	await note.waitFor();
});
