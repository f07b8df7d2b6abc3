/** Says how to run a file that the sandbox cannot run as it is. Pure. */

export const goBuildCommand = "GOOS=wasip1 GOARCH=wasm go build -o node.wasm .";

const processAdvice = "run it as a real process with quorate test --bin";

/** @returns a clause without a capital or a full stop */
export function describeUnsupportedProgram(path: string): string {
	if (/(\.go|(^|[\\/])go\.mod)$/i.test(path))
		return `a Go program must be built first: run ${goBuildCommand} in its folder, and use node.wasm`;
	if (/(\.rs|(^|[\\/])Cargo\.toml)$/i.test(path))
		return (
			"a Rust program must be built first: run cargo build --release --target wasm32-wasip1, and use the .wasm file. " +
			`If it needs threads or Tokio, build it as usual and ${processAdvice}`
		);
	if (/\.(py|rb|sh|pl|php|clj|exs)$/i.test(path))
		return `the sandbox runs only JavaScript, TypeScript and WebAssembly; make this script executable, and ${processAdvice}`;
	return `expected a JavaScript, TypeScript or WebAssembly file such as ./lock.ts or ./node.wasm; for any other executable, ${processAdvice}`;
}
