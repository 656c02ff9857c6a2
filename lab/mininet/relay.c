/*
 * Emulates links with delay, jitter, loss and a rate limit. Used for jitter, and on kernels without netem.
 *
 * A link is a pair of TAP devices. Frames are delayed or dropped between them. One process serves all links, which disappear when it exits.
 *
 * Commands are read from standard input, one per line. The reply is "ok" or "error REASON".
 *   link A B                                  creates both devices in this network namespace
 *   shape A DELAY_US JITTER_US LOSS_PPM BPS   shapes frames that enter A; the delay is a mean; 0 BPS means no limit
 *   cut A 0|1                                 1 silently drops frames that enter A
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

enum { PORTS_MAX = 2048, FRAME_MAX = 65600, FRAMES_AT_ONCE = 64, QUEUE_MAX = 1000 };

struct frame {
    struct frame *next;
    uint64_t due;
    size_t length;
    unsigned char bytes[];
};

/* One end of a link. The queue is sorted by due time, so frames are never reordered. */
struct port {
    char name[IFNAMSIZ];
    int device;
    struct port *other;
    uint64_t delay_ns, jitter_ns, bits_per_second;
    uint32_t loss_ppm;
    bool is_cut;
    uint64_t sent_until, last_due;
    /* The start, duration and direction of the current jitter ramp. */
    uint64_t turned_at, ramp_ns;
    bool is_rising;
    struct frame *first, *last;
    int queued;
};

static struct port ports[PORTS_MAX];
static int port_count;
static int events, alarm_clock;

static uint64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (uint64_t)time.tv_sec * 1000000000u + (uint64_t)time.tv_nsec;
}

static struct port *find_port(const char *name) {
    for (int i = 0; i < port_count; i++)
        if (strcmp(ports[i].name, name) == 0) return &ports[i];
    return NULL;
}

static int open_device(const char *name) {
    int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC);
    if (device < 0) return -1;
    struct ifreq request = {.ifr_flags = IFF_TAP | IFF_NO_PI};
    snprintf(request.ifr_name, IFNAMSIZ, "%s", name);
    if (ioctl(device, TUNSETIFF, &request) == 0) return device;
    int reason = errno;
    close(device);
    errno = reason;
    return -1;
}

static struct port *add_port(const char *name) {
    if (port_count == PORTS_MAX) return errno = ENOSPC, NULL;
    int device = open_device(name);
    if (device < 0) return NULL;
    struct port *port = &ports[port_count++];
    port->device = device;
    snprintf(port->name, IFNAMSIZ, "%s", name);
    struct epoll_event event = {.events = EPOLLIN, .data.ptr = port};
    epoll_ctl(events, EPOLL_CTL_ADD, device, &event);
    return port;
}

static void forward(struct port *port, const unsigned char *bytes, size_t length) {
    /* A full device drops the frame, as a wire would. */
    if (!port->is_cut && write(port->other->device, bytes, length) < 0) return;
}

/*
 * Returns the current offset from the mean delay. It ramps up and down like a router's queue, and falls no faster than time passes, so no frame
 * waits for an earlier one. With in-order delivery, independent random delays would all tend toward the maximum.
 */
static int64_t jitter_now(struct port *port, uint64_t time) {
    int64_t amplitude = (int64_t)(port->jitter_ns < port->delay_ns ? port->jitter_ns : port->delay_ns);
    if (amplitude == 0) return 0;
    uint64_t shortest = 2 * (uint64_t)amplitude;
    if (port->ramp_ns == 0 || time - port->turned_at > 8 * shortest) {
        /* After a long idle period, restart at a random phase. */
        port->ramp_ns = shortest;
        port->turned_at = time - (uint64_t)random() % shortest;
        port->is_rising = random() % 2 == 0;
    }
    while (time - port->turned_at >= port->ramp_ns) {
        port->turned_at += port->ramp_ns;
        port->ramp_ns = shortest + (uint64_t)random() % shortest;
        port->is_rising = !port->is_rising;
    }
    int64_t offset = (int64_t)((double)shortest * (double)(time - port->turned_at) / (double)port->ramp_ns) - amplitude;
    return port->is_rising ? offset : -offset;
}

/* Returns the time at which the frame's last bit arrives at the other end. */
static uint64_t due_time(struct port *port, size_t length) {
    uint64_t due = now();
    if (port->bits_per_second != 0) {
        if (port->sent_until < due) port->sent_until = due;
        port->sent_until += (uint64_t)length * 8u * 1000000000u / port->bits_per_second;
        due = port->sent_until;
    }
    due += port->delay_ns + (uint64_t)jitter_now(port, due);
    if (due < port->last_due) due = port->last_due;
    return port->last_due = due;
}

static void take_frames(struct port *port) {
    static unsigned char bytes[FRAME_MAX];
    for (int count = 0; count < FRAMES_AT_ONCE; count++) {
        ssize_t length = read(port->device, bytes, sizeof bytes);
        if (length <= 0) return;
        if (port->is_cut || (uint32_t)(random() % 1000000) < port->loss_ppm) continue;
        if (port->delay_ns == 0 && port->bits_per_second == 0) {
            forward(port, bytes, (size_t)length);
            continue;
        }
        if (port->queued == QUEUE_MAX) continue;
        struct frame *frame = malloc(sizeof *frame + (size_t)length);
        if (frame == NULL) continue;
        *frame = (struct frame){.due = due_time(port, (size_t)length), .length = (size_t)length};
        memcpy(frame->bytes, bytes, (size_t)length);
        if (port->last != NULL) port->last->next = frame;
        else port->first = frame;
        port->last = frame;
        port->queued++;
    }
}

/* Forwards all frames that are due, and sets the timer for the next one. */
static void deliver_due(void) {
    static uint64_t alarm_at;
    uint64_t time = now(), next = 0;
    for (struct port *port = ports; port < ports + port_count; port++) {
        while (port->first != NULL && port->first->due <= time) {
            struct frame *frame = port->first;
            port->first = frame->next;
            if (port->first == NULL) port->last = NULL;
            port->queued--;
            forward(port, frame->bytes, frame->length);
            free(frame);
        }
        if (port->first != NULL && (next == 0 || port->first->due < next)) next = port->first->due;
    }
    if (next == alarm_at) return;
    alarm_at = next;
    struct itimerspec when = {.it_value = {(time_t)(next / 1000000000u), (long)(next % 1000000000u)}};
    timerfd_settime(alarm_clock, TFD_TIMER_ABSTIME, &when, NULL);
}

static const char *execute(const char *line) {
    char one[64], other[64];
    unsigned long long delay, jitter, loss, rate;
    int is_cut;
    if (sscanf(line, "link %63s %63s", one, other) == 2) {
        struct port *a = add_port(one);
        struct port *b = a == NULL ? NULL : add_port(other);
        if (b == NULL) return strerror(errno);
        a->other = b;
        b->other = a;
        return NULL;
    }
    if (sscanf(line, "shape %63s %llu %llu %llu %llu", one, &delay, &jitter, &loss, &rate) == 5) {
        struct port *port = find_port(one);
        if (port == NULL) return "no such device";
        port->delay_ns = delay * 1000;
        port->jitter_ns = jitter * 1000;
        port->loss_ppm = (uint32_t)loss;
        port->bits_per_second = rate;
        return NULL;
    }
    if (sscanf(line, "cut %63s %d", one, &is_cut) == 2) {
        struct port *port = find_port(one);
        if (port == NULL) return "no such device";
        port->is_cut = is_cut != 0;
        return NULL;
    }
    return "unknown command";
}

/* False at the end of the input. */
static bool read_commands(void) {
    static char text[1 << 16];
    static size_t length;
    ssize_t more = read(STDIN_FILENO, text + length, sizeof text - length - 1);
    if (more <= 0) return false;
    length += (size_t)more;
    text[length] = '\0';
    char *line = text;
    for (char *end; (end = strchr(line, '\n')) != NULL; line = end + 1) {
        *end = '\0';
        const char *reason = execute(line);
        if (reason == NULL) puts("ok");
        else printf("error %s\n", reason);
    }
    length -= (size_t)(line - text);
    memmove(text, line, length);
    return true;
}

int main(void) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    signal(SIGINT, SIG_IGN);
    setvbuf(stdout, NULL, _IOLBF, 0);
    events = epoll_create1(EPOLL_CLOEXEC);
    alarm_clock = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);
    struct epoll_event on_input = {.events = EPOLLIN, .data.ptr = &events};
    struct epoll_event on_alarm = {.events = EPOLLIN, .data.ptr = &alarm_clock};
    epoll_ctl(events, EPOLL_CTL_ADD, STDIN_FILENO, &on_input);
    epoll_ctl(events, EPOLL_CTL_ADD, alarm_clock, &on_alarm);
    for (struct epoll_event found[256];;) {
        int count = epoll_wait(events, found, 256, -1);
        for (int i = 0; i < count; i++) {
            uint64_t ignored;
            if (found[i].data.ptr == &events) {
                if (!read_commands()) return 0;
            } else if (found[i].data.ptr == &alarm_clock) {
                if (read(alarm_clock, &ignored, sizeof ignored) < 0) continue;
            } else {
                take_frames(found[i].data.ptr);
            }
        }
        deliver_due();
    }
}
