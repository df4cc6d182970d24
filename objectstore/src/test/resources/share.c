/*
 * Preloaded into a process, this makes the directory $SHARE behave like a network share of the kind $SHARE_KIND.
 *
 * smb: closing a written file changes its time, locks keep other descriptors from reading, and there are no hard links.
 *      Linux, fs/smb/client/file.c: cifs_close and cifs_strict_readv.
 * nfs: link makes the link and answers EEXIST, as after a lost reply. link(2), BUGS.
 *
 * Each changed call is named on stderr, so that a test sees that it has tested something.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static int is_on(const char *kind, const char *path) {
  const char *share = getenv("SHARE");
  return strcmp(getenv("SHARE_KIND"), kind) == 0 && strncmp(path, share, strlen(share)) == 0;
}

static int is_open_on_smb(int fd) {
  char name[64], path[PATH_MAX] = "";
  snprintf(name, sizeof name, "/proc/self/fd/%d", fd);
  return readlink(name, path, sizeof path - 1) > 0 && is_on("smb", path);
}

static int fail(int error) {
  errno = error;
  return -1;
}

int close(int fd) {
  struct stat file;
  if (is_open_on_smb(fd) && (fcntl(fd, F_GETFL) & O_ACCMODE) != O_RDONLY && fstat(fd, &file) == 0) {
    struct timespec times[] = {file.st_atim, {file.st_mtime + 1, 0}};
    futimens(fd, times);
    fputs("smb: time changed\n", stderr);
  }
  return syscall(SYS_close, fd);
}

ssize_t read(int fd, void *bytes, size_t count) {
  if (is_open_on_smb(fd)) {
    /* Unlike F_GETLK, this also sees the locks of this process. */
    struct flock lock = {.l_type = F_RDLCK, .l_whence = SEEK_CUR, .l_len = count};
    if (fcntl(fd, F_OFD_GETLK, &lock) != 0 || lock.l_type != F_UNLCK) return fail(EACCES);
    fputs("smb: locks checked\n", stderr);
  }
  return syscall(SYS_read, fd, bytes, count);
}

int link(const char *from, const char *to) {
  if (is_on("smb", to)) return fail(EOPNOTSUPP);
  int result = linkat(AT_FDCWD, from, AT_FDCWD, to, 0);
  if (result != 0 || !is_on("nfs", to)) return result;
  fputs("nfs: reply lost\n", stderr);
  return fail(EEXIST);
}
