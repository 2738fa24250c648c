/* Loaded into wine, which turns SIGINT into Ctrl-C but dies of SIGTERM. With this, the tests' launcher can stop a
 * Windows program cleanly, like any other process. */
#include <signal.h>
#include <unistd.h>

static void interrupt(int number) {
    (void)number;
    kill(getpid(), SIGINT);
}

__attribute__((constructor)) static void handle_sigterm(void) {
    struct sigaction action = {.sa_handler = interrupt, .sa_flags = SA_ONSTACK | SA_RESTART};
    sigaction(SIGTERM, &action, NULL);
}
