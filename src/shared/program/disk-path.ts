/**
 * The file of a key on a program's disk is this prefix and the key. It keeps programs away from the files of other
 * services on the node.
 */
export const programPathPrefix = "program/";
