#!/bin/sh
# Runs one part of a Quorate batch in each task of a Slurm job array.
#
#     sbatch --array=1-16 quorate-array.sh 16 quorate sweep split-brain --seeds 10000 --out runs.csv
#
# The first argument is the number of parts. It stays 16 when only some parts are submitted again, as with --array=2,5-7.
# The rest is the command, without --part and --threads. All nodes must see the same Quorate, lab and output folder.
# Options of sbatch, such as --time or --cpus-per-task, override the lines below.
#
#SBATCH --job-name=quorate
#SBATCH --ntasks=1
#SBATCH --cpus-per-task=1
#SBATCH --mem-per-cpu=1500M
#SBATCH --output=quorate-%A-%a.log
#SBATCH --open-mode=append
#SBATCH --requeue

if [ $# -lt 2 ] || [ -z "${SLURM_ARRAY_TASK_ID:-}" ]; then
	echo "Usage: sbatch --array=1-PARTS quorate-array.sh PARTS COMMAND..." >&2
	exit 2
fi
parts=$1
shift

# With exec, Quorate itself receives the SIGTERM of a time limit or of scancel, and stops with its results saved.
exec "$@" --part "$SLURM_ARRAY_TASK_ID/$parts" --threads "${SLURM_CPUS_PER_TASK:-1}"
