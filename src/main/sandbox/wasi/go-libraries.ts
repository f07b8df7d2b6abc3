/** Tells a Go program's own functions from those of its runtime and libraries. Pure. */

/** The first path segments of Go's standard library. */
const goStandardPackages = new Set(
	`archive bufio bytes cmp compress container context crypto database debug embed encoding errors expvar flag fmt go
	hash html image index internal io iter log maps math mime net os panic path reflect regexp runtime slices sort strconv
	strings sync syscall testing text time type unicode unique unsafe weak`.split(/\s+/),
);

/** @param name as in a panic, `encoding/json.Marshal`, or as in a name section, `encoding_json.Marshal` */
export function isGoLibraryFunction(name: string): boolean {
	const [firstSegment = ""] = /^[^/(]*(?=\/)|^[^._(]*/.exec(name) ?? [];
	return goStandardPackages.has(firstSegment) || /^github\.com.jepsen.io.maelstrom[/_]/.test(name);
}
