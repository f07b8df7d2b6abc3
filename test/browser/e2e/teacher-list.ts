/** Locators and steps for the teacher's list of courses and assignments. */
import type { Locator } from "playwright-core";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import type { WindowDriver } from "./window-driver.ts";

export interface TeacherList {
	row(title: string): Locator;
	rowButton(title: string, name: string): Locator;
	/** Matches once the Publish dialog has checked the course. */
	saveButton(name: string): Locator;
	/** Chooses "Save a backup of key and marks…" in an assignment's menu. */
	saveBackup(title: string): Promise<void>;
	/** From the start page, opens a key or its file in an empty list, and then opens its marking. */
	markWithKey(key: AssignmentKey | string): Promise<void>;
}

export function teacherList(driver: WindowDriver): TeacherList {
	const row = (title: string): Locator => driver.page.getByRole("listitem", { name: title, exact: true });
	const rowButton = (title: string, name: string): Locator => row(title).getByRole("button", { name, exact: true });
	return {
		row,
		rowButton,
		saveButton: (name) => driver.page.getByRole("dialog").getByRole("button", { name, disabled: false }),
		async saveBackup(title) {
			await rowButton(title, "More").click();
			await driver.menuItem("Save a backup of key and marks…").click();
		},
		async markWithKey(key) {
			const file =
				typeof key === "string" ? key : { name: "key.json", mimeType: "", buffer: Buffer.from(JSON.stringify(key)) };
			await driver.button(/^For teachers/).click();
			await driver.page.getByLabel("Open a key or course file…").setInputFiles(file);
			await driver.button("Mark").click();
			await driver.page.getByText("Open the folder with the hand-ins").waitFor();
		},
	};
}
