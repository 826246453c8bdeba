package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/protocol"
)

const (
	streamName = "changes" // and its one subject

	// jetConfig leaves everything but the sync interval at its default.
	jetConfig = `server_name: "%d"
listen: %q
jetstream { store_dir: %q, sync_interval: always }
cluster { name: bench, listen: %q, routes: ["nats://%s"] }
`
)

// runJetStream is one nats-server of the version in go.mod. It ends with its input.
func runJetStream(config string) error {
	o, err := server.ProcessConfigFile(config)
	if err != nil {
		return err
	}
	if !o.SyncAlways {
		return errors.New("the server would acknowledge without fsync")
	}
	s, err := server.NewServer(o)
	if err != nil {
		return err
	}
	s.Start()
	if !s.ReadyForConnections(time.Minute) {
		return errors.New("the server does not listen")
	}
	fmt.Println(`"ready"`)
	_, err = io.Copy(io.Discard, os.Stdin)
	return err
}

// jetCluster is three server processes with one stream of three replicas, and clients spread over them.
type jetCluster struct {
	r       *run
	nodes   [3]*child
	clients []jetstream.JetStream
	stream  jetstream.Stream
	payload [1024]byte
}

func (j *jetCluster) path(node int) string {
	return filepath.Join(j.r.dir, fmt.Sprint("jetstream", node))
}

func (j *jetCluster) start(node int) error {
	self, err := os.Executable()
	if err == nil {
		j.nodes[node], err = j.r.startChild(self, "jetstream", j.path(node)+".conf")
	}
	return err
}

func (j *jetCluster) open(clients int) error {
	_, _ = rand.Read(j.payload[:]) // does not fail
	free, err := loopback.Free(6)
	if err != nil {
		return err
	}
	listen, routes := free[:3], free[3:]
	for i := range j.nodes {
		config := fmt.Appendf(nil, jetConfig, i, listen[i], j.path(i), routes[i], strings.Join(routes, `", "nats://`))
		if err := os.WriteFile(j.path(i)+".conf", config, 0o600); err != nil {
			return err
		}
		if err := j.start(i); err != nil {
			return err
		}
	}
	for i := range clients {
		conn, err := nats.Connect(strings.Join(slices.Concat(listen[i%3:], listen[:i%3]), ","), nats.DontRandomize(),
			nats.MaxReconnects(-1), nats.ReconnectWait(20*time.Millisecond))
		if err != nil {
			return err
		}
		client, err := jetstream.New(conn, jetstream.WithPublishAsyncTimeout(time.Minute))
		if err != nil {
			conn.Close()
			return err
		}
		j.clients = append(j.clients, client)
	}
	config := jetstream.StreamConfig{Name: streamName, Replicas: 3, Storage: jetstream.FileStorage}
	return j.retry(2*time.Second, func(ctx context.Context) (err error) {
		j.stream, err = j.clients[0].CreateStream(ctx, config)
		return err
	})
}

func (j *jetCluster) close() {
	for _, c := range j.clients {
		c.Conn().Close()
	}
	for _, n := range j.nodes {
		if n != nil {
			n.kill()
		}
	}
}

// retry repeats an attempt, each with a timeout, for up to a minute.
func (j *jetCluster) retry(timeout time.Duration, attempt func(context.Context) error) error {
	for began := time.Now(); ; {
		ctx, cancel := context.WithTimeout(j.r.ctx, timeout)
		err := attempt(ctx)
		cancel()
		if err == nil || time.Since(began) > time.Minute || protocol.Pause(j.r.ctx, 20*time.Millisecond) != nil {
			return err
		}
	}
}

// cpu is the servers' time so far, in ticks of 10 ms.
func (j *jetCluster) cpu() (ticks int) {
	for _, n := range j.nodes {
		ticks += cpuOf(n.cmd.Process.Pid)
	}
	return ticks
}

// round publishes as many records as the frames hold, and waits for both followers.
func (j *jetCluster) round(v volley, _ [][]testcluster.Packed) (round, error) {
	before := j.cpu()
	took, err := j.fire(v)
	if err != nil {
		return round{}, err
	}
	if _, err := j.leader(); err != nil {
		return round{}, err
	}
	return round{took: took, ticks: j.cpu() - before}, nil
}

// fire is volley.fire, with a window of asynchronous publishes for each frame.
func (j *jetCluster) fire(v volley) (time.Duration, error) {
	return atOnce(v.stations, func(i int) error {
		for range v.frames {
			if err := j.publish(j.clients[i], v.each); err != nil {
				return err
			}
		}
		return nil
	})
}

func (j *jetCluster) publish(client jetstream.JetStream, n int) (err error) {
	acks := make([]jetstream.PubAckFuture, n)
	for i := range acks {
		if acks[i], err = client.PublishAsync(streamName, j.payload[:]); err != nil {
			return err
		}
	}
	for _, ack := range acks {
		select {
		case <-ack.Ok():
		case err := <-ack.Err():
			return err
		}
	}
	return nil
}

// leader waits until both followers are current, and returns the stream's leader.
func (j *jetCluster) leader() (node int, err error) {
	err = j.retry(time.Second, func(ctx context.Context) error {
		info, err := j.stream.Info(ctx)
		if err != nil {
			return err
		}
		behind := func(p *jetstream.PeerInfo) bool { return !p.Current || p.Offline }
		if info.Cluster == nil || len(info.Cluster.Replicas) != 2 || slices.ContainsFunc(info.Cluster.Replicas, behind) {
			return errors.New("the stream does not have three current replicas")
		}
		node, err = strconv.Atoi(info.Cluster.Leader)
		return err
	})
	return node, err
}

// failover is the time from killing the stream's leader to the next acknowledgement.
func (j *jetCluster) failover() (time.Duration, error) {
	leader, err := j.leader()
	if err != nil {
		return 0, err
	}
	j.nodes[leader].kill()
	began := time.Now()
	err = j.retry(100*time.Millisecond, func(ctx context.Context) error {
		_, err := j.clients[0].Publish(ctx, streamName, j.payload[:], jetstream.WithRetryAttempts(0))
		return err
	})
	took := time.Since(began)
	return took, errors.Join(err, j.start(leader))
}
