/** The spans of the requests that a shell's commands send. */
export const requestSpans = [
	"store.session",
	"store.write",
	"store.query",
	"files.save",
	"files.open",
	"files.list",
	"files.remove",
	"files.rename",
	"files.whereis",
];
