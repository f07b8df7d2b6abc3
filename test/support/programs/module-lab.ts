/** A small lab that runs a WebAssembly module, and builds of that module that differ. */
import { packModule } from "../../../src/main/sandbox/packed-module.ts";
import { sectionIds, withLength } from "../../../src/main/sandbox/wasm/wasm-binary.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { toWasmText } from "../../../src/shared/program/wasm-text.ts";
import { echoModule } from "./wasm-echo.ts";

/** Two echo servers and a client. */
export const moduleLab = (service = "./node.wasm"): string => `id: echoes
title: Echoes
shows: Every request is echoed.
duration: 3s
nodes:
  - name: c1
    role: client
    services:
      - service: maelstrom-client
        config: { workload: echo, timeLimit: 2s, recovery: 0s }
  - name: n{n}
    count: 2
    role: server
    services:
      - service: ${service}
links:
  - between: [c1, n*]
    latency: 5ms
checks:
  - id: valid-replies
    expression: holds maelstrom.validReplies
    shows: Every reply has the right fields.
`;

/** Every version behaves alike. @param padding the content of a custom section, which makes the module large */
export function moduleVersion(version: number, padding: Uint8Array = new Uint8Array()): Buffer {
	const module = echoModule({ unused: { code: `i32.const ${version} drop` } });
	// A custom section with an empty name.
	const section = withLength([0, ...padding]);
	return Buffer.concat([module, Buffer.from([sectionIds.custom]), Buffer.from(section)]);
}

export const withModule = (labText: string, bytes: Uint8Array, path = "node.wasm"): string =>
	attachFiles(labText, new Map([[path, toWasmText(packModule(bytes))]]));
