/** The commands of the Unix shell, for completion. The window cannot load the shell's own table; a test compares the two. */

export const unixWords: readonly string[] = [
	...["ls", "cat", "touch", "cp", "mv", "rm", "df"],
	...["save", "download"],
	...["mkdir", "rmdir", "cd", "pwd"],
	...["echo", "lorem", "head", "tail", "sort"],
	...["wc", "grep", "words", "primes", "collatz"],
	...["python", "python3"],
	...["ps", "top", "kill", "wait"],
	...["nodes", "whereis", "move"],
	...["clear", "history", "date"],
	...["help", "man"],
];
