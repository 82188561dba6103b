// Runs one case with franz-go's sr package. See tools/compat/schemas/clients.ts for the input and output.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"os"

	"github.com/hamba/avro/v2"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sr"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
)

type version struct {
	Name, Subject, Schema string
	Descriptor, Value     json.RawMessage
}

type order struct {
	Item  string `json:"item" avro:"item"`
	Price struct {
		Currency string `json:"currency" avro:"currency"`
		Cents    int    `json:"cents" avro:"cents"`
	} `json:"price" avro:"price"`
	Note string `json:"note,omitempty" avro:"note"`
}

var input struct {
	Brokers                  []string
	Registry, Topic, Subject string
	Type                     sr.SchemaType
	Reference, Incompatible  version
	Versions                 []version
}

var ctx = context.Background()

func main() {
	check(json.NewDecoder(os.Stdin).Decode(&input))
	registry := must(sr.NewClient(sr.URLs(input.Registry)))
	kafka := must(kgo.NewClient(kgo.SeedBrokers(input.Brokers...), kgo.ConsumeTopics(input.Topic)))
	defer kafka.Close()

	shared := sr.Schema{Schema: input.Reference.Schema, Type: input.Type}
	money := must(registry.CreateSchema(ctx, input.Reference.Subject, shared))
	references := []sr.SchemaReference{{Name: input.Reference.Name, Subject: money.Subject, Version: money.Version}}
	register := func(v version) (sr.SubjectSchema, error) {
		schema := sr.Schema{Schema: v.Schema, Type: input.Type, References: references}
		return registry.CreateSchema(ctx, input.Subject, schema)
	}

	var serde sr.Serde
	for _, v := range input.Versions {
		id := must(register(v)).ID
		serde.Register(id, order{}, codec(registry, id, v)...)
		var value order
		check(json.Unmarshal(v.Value, &value))
		check(kafka.ProduceSync(ctx, &kgo.Record{Topic: input.Topic, Value: must(serde.Encode(value))}).FirstErr())
	}

	status := 200
	var rejection *sr.ResponseError
	if _, err := register(input.Incompatible); errors.As(err, &rejection) {
		status = rejection.StatusCode
	} else {
		check(err)
	}

	var consumed []order
	for len(consumed) < len(input.Versions) {
		fetches := kafka.PollFetches(ctx)
		check(fetches.Err())
		for _, record := range fetches.Records() {
			var value order
			check(serde.Decode(record.Value, &value))
			consumed = append(consumed, value)
		}
	}
	check(json.NewEncoder(os.Stdout).Encode(map[string]any{"rejectedWith": status, "consumed": consumed}))
}

// codec returns the functions that encode and decode a version, because sr implements only the framing.
func codec(registry *sr.Client, id int, v version) []sr.EncodingOpt {
	stored := must(registry.SchemaByID(ctx, id))
	reference := stored.References[0]
	money := must(registry.SchemaByVersion(ctx, reference.Subject, reference.Version))
	switch stored.Type {
	case sr.TypeAvro:
		names := &avro.SchemaCache{}
		must(avro.ParseWithCache(money.Schema.Schema, "", names))
		schema := must(avro.ParseWithCache(stored.Schema, "", names))
		return []sr.EncodingOpt{
			sr.EncodeFn(func(value any) ([]byte, error) { return avro.Marshal(schema, value) }),
			sr.DecodeFn(func(data []byte, value any) error { return avro.Unmarshal(schema, data, value) }),
		}
	case sr.TypeProtobuf:
		descriptor := orderDescriptor(v)
		return []sr.EncodingOpt{
			sr.Index(0),
			sr.EncodeFn(func(value any) ([]byte, error) {
				message := dynamicpb.NewMessage(descriptor)
				check(protojson.Unmarshal(must(json.Marshal(value)), message))
				return proto.Marshal(message)
			}),
			sr.DecodeFn(func(data []byte, value any) error {
				message := dynamicpb.NewMessage(descriptor)
				check(proto.Unmarshal(data, message))
				return json.Unmarshal(must(protojson.Marshal(message)), value)
			}),
		}
	default:
		return []sr.EncodingOpt{sr.EncodeFn(json.Marshal), sr.DecodeFn(json.Unmarshal)}
	}
}

func orderDescriptor(v version) protoreflect.MessageDescriptor {
	var set descriptorpb.FileDescriptorSet
	for _, each := range []version{input.Reference, v} {
		file := &descriptorpb.FileDescriptorProto{}
		check(protojson.Unmarshal(each.Descriptor, file))
		set.File = append(set.File, file)
	}
	return must(must(protodesc.NewFiles(&set)).FindDescriptorByName("shop.Order")).(protoreflect.MessageDescriptor)
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}
