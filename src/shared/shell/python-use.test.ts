import { expect, test } from "vitest";
import { noPythonMark } from "./no-python-mark.ts";
import { pythonUseOf } from "./python-use.ts";

test.each([
	"python a.py",
	"python3 a.py &",
	"cat a|docs/b.py|wc",
	"~/a.py",
	"mapreduce m.py r.py a.txt | head",
	`py"th"o\\n a.py > b`,
	"sh a.sh; time python a.py",
	"for i in 1 2; do echo $(./a.py); done",
])("%j certainly starts Python", (text) => {
	expect(pythonUseOf(text)).toBe("certain");
});

test.each(["sh a.sh", "ls && bash a", "./a", "$program a.py", "$(echo python) a.py", "./*.py"])(
	"%j may start Python, unless it has the mark",
	(text) => {
		expect([pythonUseOf(text), pythonUseOf(text + noPythonMark)]).toEqual(["possible", "none"]);
	},
);

test.each(["man python", "cat ./a.py", "echo 'a | python'", "ls > ./a", "pythons", "cat <<END\npython a.py\nEND"])(
	"%j starts no Python",
	(text) => {
		expect(pythonUseOf(text)).toBe("none");
	},
);
