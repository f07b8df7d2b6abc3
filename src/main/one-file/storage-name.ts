/** Names the browser's databases. Released pages have stored work under these names, so they never change. */
import type { PageCourse } from "../files/page-html.ts";

/** The library of the bare page. Up to 0.5.0, also that of every course. */
export const sharedStorageName = "quorate-library";

/** @param account the student's id on a learning platform */
export function storageNameOf(course: PageCourse | undefined, account: string | undefined): string {
	if (course === undefined) return sharedStorageName;
	const name = `${sharedStorageName} ${course.id}`;
	return account === undefined ? name : `${name} ${account}`;
}
