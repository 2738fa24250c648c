#!/bin/sh
# Tests a job that handles four orders of its own, and then ends.
#
# usage: job.sh RESULTS HOW_OFTEN JOB…    The first two arguments go to check.sh.
set -eu
results=$1 how_often=$2
shift 2
"$@"
exec "$(dirname "$0")/check.sh" "$results" "$how_often"
