/* All dynamically linked programs preload this library. */
#include <pthread.h>
#include <sched.h>
#include <sys/random.h>

/* Replaces the function behind std::random_device, which would otherwise execute
 * RDRAND or RDSEED. Those instructions cannot be intercepted, but getrandom follows the seed. */
unsigned random_device_value(void *device) __asm__("_ZNSt13random_device9_M_getvalEv");

unsigned random_device_value(void *device) {
    unsigned value = 0;
    (void) device;
    return getrandom(&value, sizeof value, 0) < 0 ? 0 : value;
}

/* The field unlocks_left of struct shared in tracer.c, which the tracer resets whenever it resumes a thread. */
#define unlocks_left (*(volatile long *) 0x6ff000000020L)

__asm__(".symver real_unlock, __pthread_mutex_unlock@GLIBC_2.2.5");
int real_unlock(pthread_mutex_t *mutex);

/* Lets other threads run if this thread keeps polling under a mutex. Unlike the tracer's search for spin loops, this also works if the loop
 * changes memory. */
int pthread_mutex_unlock(pthread_mutex_t *mutex) {
    int result = real_unlock(mutex);
    if (--unlocks_left < 0) sched_yield();
    return result;
}
