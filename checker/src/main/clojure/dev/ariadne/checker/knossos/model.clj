(ns dev.ariadne.checker.knossos.model
  "Sequential specifications of objects. A model is an immutable value. A step returns the next model, or an
  inconsistency with a reason:

    (step (cas-register 0) {:f :cas, :value [0 3]}) ; returns a cas-register of 3
    (step (cas-register 0) {:f :read, :value 3}) ; returns an inconsistency

  A model may depend only on an operation's :f and :value, because the searches treat operations that agree in both as
  equal. A read with the value nil has an unrecorded result, and is possible in any state. An unsupported :f causes an
  IllegalArgumentException.

  To add a model, define a record that implements Model inline. It needs = and hash, which records provide, and should
  contain no lazy values. Implementing Observer lets the searches skip equivalent orders."
  (:refer-clojure :exclude [set])
  (:require [clojure.string :as string])
  (:import (clojure.lang ILookup PersistentQueue)
           (java.io Writer)
           (java.util Collection Map)))

(set! *unchecked-math* :warn-on-boxed)

(defprotocol Model
  (step [model op]
    "Returns the model after op, or an inconsistency if op is impossible with that value."))

(defprotocol Observer
  (read-only? [model op]
    "Returns true only if op never changes the state. False is always safe."))

(extend-protocol Observer
  Object
  (read-only? [_ _] false))

(deftype Inconsistent [message]
  Model
  (step [this _] this)
  ILookup
  (valAt [this key] (.valAt this key nil))
  (valAt [_ key default]
    (if (= :msg key)
      (if (string? message) message (message))
      default))
  Object
  (equals [this other] (and (instance? Inconsistent other) (= (:msg this) (:msg other))))
  (hashCode [this] (hash (:msg this)))
  (toString [this] (str "#Inconsistent " (pr-str {:msg (:msg this)}))))

(defmethod print-method Inconsistent [model ^Writer out]
  (.write out (str model)))

(defn inconsistent
  "Returns the result of an impossible step, with the reason under :msg. The message may be a function that returns a
  string, because searches reject many more steps than they report."
  [message]
  (->Inconsistent message))

(defn inconsistent? [model]
  (instance? Inconsistent model))

(defn- unknown [model op known]
  (throw (IllegalArgumentException.
          (str "no function " (pr-str (:f op)) " in " model ", which has " known))))

(defn- malformed [op expected]
  (throw (IllegalArgumentException.
          (str (pr-str (:f op)) " requires " expected ", not " (pr-str (:value op))))))

(defrecord Noop []
  Model
  (step [this _] this)
  Observer
  (read-only? [_ _] true)
  clojure.lang.IFn
  (invoke [this] this)
  (applyTo [this _] this))

(def noop
  "A model that allows everything. It is a value, as in Knossos, and calling it returns the same value."
  (->Noop))

(defn- read-one [model held wanted]
  (if (or (nil? wanted) (= held wanted))
    model
    (inconsistent #(str "a read of " (pr-str wanted) " where " (pr-str held) " was held"))))

(defrecord Register [value]
  Model
  (step [this op]
    (case (:f op)
      :read  (read-one this value (:value op))
      :write (->Register (:value op))
      (unknown "register" op ":read, :write")))
  Observer
  (read-only? [_ op] (= :read (:f op))))

(defn register
  "Returns a register with :read v and :write v. The default initial value is nil."
  ([] (register nil))
  ([value] (->Register value)))

(defrecord CASRegister [value]
  Model
  (step [this op]
    (case (:f op)
      :read  (read-one this value (:value op))
      :write (->CASRegister (:value op))
      :cas   (let [pair (:value op)]
               (when-not (and (sequential? pair) (= 2 (count pair)))
                 (malformed op "a pair [from to]"))
               (let [[from to] pair]
                 (if (= from value)
                   (->CASRegister to)
                   (inconsistent #(str "a swap of " (pr-str from) " for " (pr-str to)
                                      " where " (pr-str value) " was held")))))
      (unknown "cas-register" op ":read, :write, :cas")))
  Observer
  (read-only? [_ op] (= :read (:f op))))

(defn cas-register
  "Returns a register that also has :cas [from to], which requires the value from. Record a miss as a failed operation."
  ([] (cas-register nil))
  ([value] (->CASRegister value)))

(defn- micro-steps [op]
  (let [steps (:value op)]
    (when-not (and (sequential? steps)
                   (every? #(and (sequential? %) (= 3 (count %)) (#{:read :write} (first %))) steps))
      (malformed op "steps [:read k v] or [:write k v]"))
    steps))

(defrecord MultiRegister [values]
  Model
  (step [this op]
    (when-not (= :txn (:f op))
      (unknown "multi-register" op ":txn"))
    (reduce (fn [^MultiRegister model [f k v]]
              (let [held (get (.-values model) k)]
                (cond
                  (= :write f)              (->MultiRegister (assoc (.-values model) k v))
                  (or (nil? v) (= v held))  model
                  :else                     (reduced
                                             (inconsistent #(str "a read of " (pr-str v) " from " (pr-str k)
                                                                " where " (pr-str held) " was held"))))))
            this
            (micro-steps op)))
  Observer
  (read-only? [_ op]
    (and (= :txn (:f op)) (every? #(= :read (first %)) (micro-steps op)))))

(defn multi-register
  "Returns several registers, initialized from a map. :txn [[:read k v] [:write k v] …] runs its steps in order and
  atomically."
  [values]
  (->MultiRegister values))

(defrecord Mutex [locked]
  Model
  (step [_ op]
    (case (:f op)
      :acquire (if locked (inconsistent "acquired while held") (->Mutex true))
      :release (if locked (->Mutex false) (inconsistent "released while free"))
      (unknown "mutex" op ":acquire, :release"))))

(defn mutex
  "Returns an initially free lock with :acquire and :release. Any process may release it."
  []
  (->Mutex false))

(defrecord GrowingSet [elements]
  Model
  (step [this op]
    (case (:f op)
      :add  (->GrowingSet (conj elements (:value op)))
      :read (let [wanted (:value op)]
              (when-not (or (nil? wanted) (instance? Collection wanted))
                (malformed op "a set"))
              (if (or (nil? wanted) (= elements (clojure.core/set wanted)))
                this
                (inconsistent #(str "a read of " (pr-str wanted) " where " (pr-str elements) " was held"))))
      (unknown "set" op ":add, :read")))
  Observer
  (read-only? [_ op] (= :read (:f op))))

(defn set
  "Returns an initially empty set with :add v and :read s, where s is the whole set."
  []
  (->GrowingSet #{}))

(defrecord FIFOQueue [waiting]
  Model
  (step [_ op]
    (let [wanted (:value op)]
      (case (:f op)
        :enqueue (->FIFOQueue (conj waiting wanted))
        :dequeue (cond
                   (empty? waiting)
                   (inconsistent #(str "a dequeue of " (pr-str wanted) " from an empty queue"))

                   (or (nil? wanted) (= wanted (peek waiting)))
                   (->FIFOQueue (pop waiting))

                   :else
                   (inconsistent #(str "a dequeue of " (pr-str wanted) " where " (pr-str (peek waiting))
                                      " was first")))
        (unknown "fifo-queue" op ":enqueue, :dequeue")))))

(defn fifo-queue
  "Returns an initially empty FIFO queue with :enqueue v and :dequeue v. A dequeue with the value nil removes the first
  element."
  []
  (->FIFOQueue PersistentQueue/EMPTY))

(defrecord UnorderedQueue [waiting]
  Model
  (step [_ op]
    (let [v (:value op)
          n (long (get waiting v 0))]
      (case (:f op)
        :enqueue (->UnorderedQueue (assoc waiting v (inc n)))
        :dequeue (cond
                   (zero? n) (inconsistent #(str "a dequeue of " (pr-str v) " where none was waiting"))
                   (= 1 n)   (->UnorderedQueue (dissoc waiting v))
                   :else     (->UnorderedQueue (assoc waiting v (dec n))))
        (unknown "unordered-queue" op ":enqueue, :dequeue")))))

(defn unordered-queue
  "Returns an initially empty bag with :enqueue v and :dequeue v, where v is any element. A crashed dequeue without a
  value is never possible. That is safe, because every other operation is also possible without it."
  []
  (->UnorderedQueue {}))

(defn- starting
  "Returns a function that checks that an initial state is nil or has the given type, and passes it to make."
  [model-name type description make]
  (fn [initial]
    (when-not (or (nil? initial) (instance? type initial))
      (throw (IllegalArgumentException.
              (str "the initial state of " model-name " must be " description ", not " (pr-str initial)))))
    (make initial)))

(def ^:private by-name
  {"noop"            (fn [_] noop)
   "register"        register
   "cas-register"    cas-register
   "multi-register"  (starting "multi-register" Map "a map of registers" #(multi-register (or % {})))
   "mutex"           (fn [state]
                       (case state
                         (nil free) (mutex)
                         held       (->Mutex true)
                         (throw (IllegalArgumentException.
                                 (str "the initial state of mutex must be free or held, not " (pr-str state))))))
   "set"             (starting "set" Collection "a list" #(->GrowingSet (clojure.core/set %)))
   "fifo-queue"      (starting "fifo-queue" Collection "a list" #(->FIFOQueue (into PersistentQueue/EMPTY %)))
   "unordered-queue" (starting "unordered-queue" Collection "a list" #(->UnorderedQueue (frequencies %)))})

(defn named
  "Returns the named model with the given initial state. For nil, the model is empty or free."
  [model-name initial]
  (if-let [make (by-name model-name)]
    (make initial)
    (throw (IllegalArgumentException.
            (str "no model '" model-name "'; the models are " (string/join ", " (sort (keys by-name))))))))
