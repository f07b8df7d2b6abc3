/**
 * Many programs for Maelstrom create a log file at their start, and panic if they cannot. So a module sees one empty
 * directory, in which creating `NAME.log` gives another descriptor for stderr. No path reaches the computer's files.
 */
import { errno } from "./guest-memory.ts";
import { descriptors, type Imports, type System } from "./system.ts";

const rootName = Buffer.from("/");
const logSuffix = Buffer.from(".log");
const createFlag = 1;
const preopenLayout = { bytes: 8, nameLength: 4 };

export function logFileImports(system: System): Imports {
	return {
		fd_prestat_get(descriptor, address) {
			if (descriptor !== descriptors.root) return errno.badDescriptor;
			system.memory.at(address, preopenLayout.bytes).fill(0).writeUInt32LE(rootName.length, preopenLayout.nameLength);
			return errno.success;
		},
		fd_prestat_dir_name(descriptor, address, length) {
			if (descriptor !== descriptors.root) return errno.badDescriptor;
			rootName.copy(system.memory.at(address, length));
			return errno.success;
		},
		path_open(descriptor, _lookup, pathAddress, pathLength, openFlags, _rights, _inherited, _flags, resultAddress) {
			if (descriptor !== descriptors.root || (openFlags & createFlag) === 0) return errno.badDescriptor;
			const path = system.memory.at(pathAddress, pathLength);
			if (!path.subarray(-logSuffix.length).equals(logSuffix)) return errno.badDescriptor;
			system.memory.writeWord(resultAddress, descriptors.logFile);
			return errno.success;
		},
	};
}
