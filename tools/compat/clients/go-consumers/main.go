// Reads partition 0 of a topic from its start, with read_committed:
//
//	go run . <kafka-go | sarama | franz-go> <bootstrap servers> <topic> <number of records>
//
// After that number of records, it keeps reading briefly, to catch records that should not be there. It prints every
// record as key=value, and fails if the client keeps sending requests instead of waiting for new records.
package main

import (
	"context"
	"fmt"
	"log"
	"net"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/IBM/sarama"
	"github.com/segmentio/kafka-go"
	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	readTimeout = 30 * time.Second
	fetchWait   = time.Second
	idleTime    = 2 * time.Second
	// A client that waits sends a few requests in idleTime, and one that spins sends hundreds.
	idleRequestsMax = 20
)

// A consumer passes each record to deliver. It returns only if it fails.
type consumer func(brokers []string, topic string, deliver func(key, value []byte)) error

var consumers = map[string]consumer{"kafka-go": withKafkaGo, "sarama": withSarama, "franz-go": withFranzGo}

var requests atomic.Int64

func main() {
	if len(os.Args) != 5 || consumers[os.Args[1]] == nil {
		log.Fatal("usage: go run . <kafka-go | sarama | franz-go> <bootstrap servers> <topic> <number of records>")
	}
	expected, err := strconv.ParseInt(os.Args[4], 10, 64)
	if err != nil {
		log.Fatal(err)
	}
	complete := make(chan struct{})
	var received atomic.Int64
	go func() {
		log.Fatal(consumers[os.Args[1]](strings.Split(os.Args[2], ","), os.Args[3], func(key, value []byte) {
			fmt.Printf("%s=%s\n", key, value)
			if received.Add(1) == expected {
				close(complete)
			}
		}))
	}()
	select {
	case <-complete:
	case <-time.After(readTimeout):
		log.Fatalf("received %d of %d records", received.Load(), expected)
	}
	requests.Store(0)
	time.Sleep(idleTime)
	if count := requests.Load(); count > idleRequestsMax {
		log.Fatalf("sent %d requests in %s at the end of the partition", count, idleTime)
	}
}

func withKafkaGo(brokers []string, topic string, deliver func(key, value []byte)) error {
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers:        brokers,
		Topic:          topic,
		IsolationLevel: kafka.ReadCommitted,
		MaxWait:        fetchWait,
		Dialer:         &kafka.Dialer{DialFunc: dial},
	})
	for {
		message, err := reader.ReadMessage(context.Background())
		if err != nil {
			return err
		}
		deliver(message.Key, message.Value)
	}
}

func withSarama(brokers []string, topic string, deliver func(key, value []byte)) error {
	config := sarama.NewConfig()
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	config.Consumer.MaxWaitTime = fetchWait
	config.Consumer.Return.Errors = true
	config.Net.Proxy.Enable = true
	config.Net.Proxy.Dialer = saramaDialer{}
	client, err := sarama.NewConsumer(brokers, config)
	if err != nil {
		return err
	}
	partition, err := client.ConsumePartition(topic, 0, sarama.OffsetOldest)
	if err != nil {
		return err
	}
	for {
		select {
		case message := <-partition.Messages():
			deliver(message.Key, message.Value)
		case err := <-partition.Errors():
			return err
		}
	}
}

func withFranzGo(brokers []string, topic string, deliver func(key, value []byte)) error {
	client, err := kgo.NewClient(
		kgo.SeedBrokers(brokers...),
		kgo.ConsumeTopics(topic),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.FetchMaxWait(fetchWait),
		kgo.Dialer(dial),
	)
	if err != nil {
		return err
	}
	for {
		fetches := client.PollFetches(context.Background())
		if err := fetches.Err(); err != nil {
			return err
		}
		for record := range fetches.RecordsAll() {
			deliver(record.Key, record.Value)
		}
	}
}

// countedConn counts requests. Each of the clients sends a small request with one write.
type countedConn struct{ net.Conn }

func (conn countedConn) Write(data []byte) (int, error) {
	requests.Add(1)
	return conn.Conn.Write(data)
}

func dial(ctx context.Context, network, address string) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	return countedConn{conn}, nil
}

type saramaDialer struct{}

func (saramaDialer) Dial(network, address string) (net.Conn, error) {
	return dial(context.Background(), network, address)
}
