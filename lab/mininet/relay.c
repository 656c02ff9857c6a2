/*
 * Links with delay, jitter, loss and a rate, for kernels without netem.
 *
 * A link is a pair of TAP devices. What enters one leaves the other, later or never. One process serves all links, and they end with it.
 *
 * Commands come on standard input, one a line. Each is answered with "ok" or "error REASON".
 *   link A B                                  makes both devices in this network namespace
 *   shape A DELAY_US JITTER_US LOSS_PPM BPS   what happens to frames that enter A; the delay is a mean; 0 BPS: no limit
 *   cut A 0|1                                 1: frames that enter A vanish, and nobody is told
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

/* One end of a link. The queue is in the order of the due times: frames never overtake each other. */
struct port {
    char name[IFNAMSIZ];
    int device;
    struct port *other;
    uint64_t delay_ns, jitter_ns, bits_per_second;
    uint32_t loss_ppm;
    bool is_cut;
    uint64_t sent_until, last_due;
    /* The way of the jitter to its next turning point. */
    uint64_t turned_at, way_ns;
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
 * How much the delay differs now from its mean. It goes up and down as a queue on the way does, and falls no faster than time goes by. So no frame has to
 * wait for an earlier one: where frames keep their order, delays by pure chance would all become as long as the longest.
 */
static int64_t jitter_now(struct port *port, uint64_t time) {
    int64_t most = (int64_t)(port->jitter_ns < port->delay_ns ? port->jitter_ns : port->delay_ns);
    if (most == 0) return 0;
    uint64_t shortest = 2 * (uint64_t)most;
    if (port->way_ns == 0 || time - port->turned_at > 8 * shortest) {
        /* For long there was no frame: it can be anywhere. */
        port->way_ns = shortest;
        port->turned_at = time - (uint64_t)random() % shortest;
        port->is_rising = random() % 2 == 0;
    }
    while (time - port->turned_at >= port->way_ns) {
        port->turned_at += port->way_ns;
        port->way_ns = shortest + (uint64_t)random() % shortest;
        port->is_rising = !port->is_rising;
    }
    int64_t gone = (int64_t)((double)shortest * (double)(time - port->turned_at) / (double)port->way_ns) - most;
    return port->is_rising ? gone : -gone;
}

/* When the last bit of the frame has arrived at the other end. */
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

/* Hands on all frames whose time has come, and sets the alarm for the next one. */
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

static const char *carry_out(const char *line) {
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
        const char *reason = carry_out(line);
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
