"""Runs scripts of file operations on a loop-mounted image, and prints the files that a power loss leaves.

usage: real_file_system.py ext4|xfs DIRECTORY < scripts > outcomes

Each input line is one script, in the language that FileScript.java describes. Each output line is its outcome.
The power loss is the shutdown ioctl without a log flush, as in xfstests. It is the reason for Python: Java 17 cannot call ioctl.
The exit status is 77 if the image cannot be mounted.
"""
import ctypes, fcntl, itertools, os, shutil, struct, subprocess, sys, time

SHUTDOWN, NO_LOG_FLUSH = 0x8004587D, 2
SYNC_FILE_RANGE_WAIT_BEFORE = 1
CANNOT_MOUNT = 77
# A slower run is repeated, because the journal commits by itself after five seconds.
SECONDS_MAX = 4
# In the model, idle outlasts a tick of the kernel's clock, so the next write changes the modification time, and fsync commits the journal.
TICK_SECONDS_MAX = 0.011
MKFS = {
    "ext4": ["mkfs.ext4", "-q", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0"],
    "xfs": ["mkfs.xfs", "-q"],
}

libc = ctypes.CDLL(None, use_errno=True)
kind, directory = sys.argv[1:]
image, mount_point = f"{directory}/image", f"{directory}/mount"
root = f"{mount_point}/files"


def call(result):
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def mount():
    subprocess.run(["mount", "-o", "loop", image, mount_point], check=True)


def on_directory(path, action):
    descriptor = os.open(path, os.O_RDONLY)
    action(descriptor)
    os.close(descriptor)


def run(script):
    """Runs a script and cuts the power. The observers stay open until then, because closing a file can start write-back."""
    files, observers = {}, []
    for step in script.split(";"):
        verb, *words = step.split()
        path = f"{root}/{words[-1]}" if words else None
        if verb in ("open", "reset"):
            files[words[0]] = os.open(path, os.O_RDWR | os.O_CREAT | (os.O_TRUNC if verb == "reset" else 0))
            observers.append(os.open(path, os.O_RDONLY))
        elif verb == "write":
            os.pwrite(files[words[0]], words[3].encode() * int(words[2]), int(words[1]))
        elif verb == "truncate":
            os.ftruncate(files[words[0]], int(words[1]))
        elif verb in ("fsync", "fdatasync"):
            getattr(os, verb)(files[words[0]])
        elif verb == "close":
            os.close(files.pop(words[0]))
        elif verb in ("rename", "link"):
            getattr(os, verb)(f"{root}/{words[0]}", path)
        elif verb in ("mkdir", "unlink"):
            getattr(os, verb)(path)
        elif verb == "syncdir":
            on_directory(path, os.fsync)
        elif verb == "idle":
            on_directory(root, lambda descriptor: call(libc.syncfs(descriptor)))
            time.sleep(TICK_SECONDS_MAX)
        elif verb == "wait":
            for observer in observers:
                call(libc.sync_file_range(observer, ctypes.c_int64(0), ctypes.c_int64(0), SYNC_FILE_RANGE_WAIT_BEFORE))
        else:
            raise ValueError(f"unknown step: {step}")
    if not os.path.ismount(mount_point):
        raise RuntimeError(f"{mount_point} is not the mounted image")
    on_directory(mount_point, lambda descriptor: fcntl.ioctl(descriptor, SHUTDOWN, struct.pack("I", NO_LOG_FLUSH)))
    for descriptor in [*files.values(), *observers]:
        os.close(descriptor)


def describe(folder, prefix=""):
    for name in sorted(os.listdir(folder)):
        path = f"{folder}/{name}"
        if os.path.isdir(path):
            yield f"{prefix}{name}/"
            yield from describe(path, f"{prefix}{name}/")
        else:
            with open(path, "rb") as file:
                runs = itertools.groupby(file.read())
            yield f"{prefix}{name}=" + "+".join(f"{len(list(same))}{chr(byte) if byte else '_'}" for byte, same in runs)


def main():
    os.mkdir(mount_point)
    with open(image, "wb") as file:
        file.truncate(320 << 20)
    subprocess.run([*MKFS[kind], image], check=True)
    mounted_at = time.monotonic()
    try:
        mount()
    except subprocess.CalledProcessError:
        sys.exit(CANNOT_MOUNT)
    try:
        for script in sys.stdin:
            seconds = SECONDS_MAX
            while seconds >= SECONDS_MAX:
                shutil.rmtree(root, ignore_errors=True)
                os.mkdir(root)
                run("idle;" + script)
                seconds = time.monotonic() - mounted_at
                subprocess.run(["umount", mount_point], check=True)
                mounted_at = time.monotonic()
                mount()
            print(" ".join(describe(root)), flush=True)
    finally:
        subprocess.run(["umount", mount_point])


main()
