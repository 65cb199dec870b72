// For LD_PRELOAD: each sync of the process fails while the file "failing-syncs" is in its working directory.
#include <errno.h>
#include <sys/syscall.h>
#include <unistd.h>

static int sync_or_fail(long call, int file) {
	if (access("failing-syncs", F_OK) == 0) {
		errno = EIO;
		return -1;
	}
	return syscall(call, file);
}

int fsync(int file) { return sync_or_fail(SYS_fsync, file); }

int fdatasync(int file) { return sync_or_fail(SYS_fdatasync, file); }
