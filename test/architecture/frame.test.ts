/** A sandboxed frame ignores some browser functions silently. Only the modules that tell the user may call them. */
import { expect, test } from "vitest";
import { isTestFile, readTree, rootDirectory } from "./files.ts";

const sources = [...readTree(rootDirectory, ["src/renderer"], [".ts", ".tsx"])].filter(([path]) => !isTestFile(path));

test.each([
	// shell/form-submission.ts handles only submit buttons and Enter.
	[/\.requestSubmit\(|\.submit\(\)/, []],
	[/\bwindow\.(alert|confirm|prompt|open)\(|\.show\w*Picker\(/, []],
	[/\bwindow\.print\(/, ["features/teacher/LessonPages.tsx"]],
	[/"_blank"/, ["parts/ExternalLink.tsx"]],
	// The one-file page never loses its connection, and the web host refuses to be framed.
	[/\.download = |"files\.save",/, ["features/connection-lost/ConnectionLostScreen.tsx", "shell/jobs.ts"]],
])("%s occurs only in %j", (pattern, owners) => {
	const users = sources.filter(([, text]) => pattern.test(text)).map(([path]) => path.replace("src/renderer/", ""));
	expect(users.sort()).toEqual(owners);
});
