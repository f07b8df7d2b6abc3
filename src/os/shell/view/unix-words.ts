/** The commands of the Unix shell, for completion. The window cannot load the shell's own table; a test compares the two. */

export const editorWords: readonly string[] = ["edit", "nano", "vi"];

export const unixWords: readonly string[] = [
	...["ls", "cat", "touch", "cp", "mv", "rm", "chmod", "df"],
	...["save", "download"],
	...editorWords,
	...["mkdir", "rmdir", "cd", "pwd", "find"],
	...["echo", "lorem", "seq", "head", "tail"],
	...["sort", "uniq", "cut", "tr"],
	...["wc", "grep", "words", "primes", "collatz"],
	...["python", "python3", "mapreduce", "sh", "bash"],
	...["ps", "top", "kill", "wait"],
	...["nodes", "whereis", "move"],
	...["clear", "history", "date", "sleep"],
	...["help", "man"],
];
