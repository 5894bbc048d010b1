(ns dev.ariadne.checker.knossos.analysis
  "Turns the result of a search into a readable analysis. The options are:

    :max-steps - give up after this many model steps
    :time-limit - give up after this many milliseconds; this makes the verdict depend on the computer

  The result has these keys:

    :valid? - true, false, or :unknown if the search gave up
    :analyzer - the search that decided, :linear or :wgl
    :op - if not valid, the first :ok that no order explains
    :previous-ok - the :ok before :op; if unknown, the last :ok that is known to have an order
    :last-op - if not valid, the last operation of an order that explains everything before :op, or nil
    :configs - the possible configurations after :previous-ok, or at the end of a valid history; each has the :model,
      the :pending operations that are not linearized, and the :last-op that is
    :final-paths - if not valid, the paths from those configurations to the rejection of :op, shortest first
    :cause - if unknown, :timeout or a message
    :warning - present if the history is valid only because no operation succeeded

  The metadata of the result has :outcomes, the numbers of :succeeded, :failed and :indeterminate operations.

  Configurations and final paths are lazy and limited in number, so they never delay the verdict. They are empty if
  wgl decided and linear takes too long to find them."
  (:require [dev.ariadne.checker.knossos.budget :as budget]
            [dev.ariadne.checker.knossos.history :as history]
            [dev.ariadne.checker.knossos.model :as model]
            [dev.ariadne.checker.knossos.options :as options]
            [dev.ariadne.checker.knossos.problem :as problem]
            [dev.ariadne.checker.knossos.transitions :as transitions])
  (:import (dev.ariadne.checker.knossos.problem Problem)
           (java.util ArrayList HashMap)
           (java.util.concurrent CompletableFuture TimeUnit)
           (java.util.function Consumer)))

(set! *unchecked-math* :warn-on-boxed)

(def ^:private ^:const shown
  "The maximum number of configurations, and of final paths."
  10)

(def ^:private ^:const explaining
  "The step budget for an explanation."
  1000000)

(defn kinds
  "Numbers distinct keys. Returns [the number of each key, the index of the first key with each number]."
  [keys]
  (let [numbers (HashMap.)
        kinds   (int-array (count keys))
        firsts  (ArrayList.)]
    (loop [place 0, keys (seq keys)]
      (if keys
        (let [fresh (.size firsts)
              known (.putIfAbsent numbers (first keys) fresh)]
          (when (nil? known)
            (.add firsts place))
          (aset kinds place (int (or known fresh)))
          (recur (inc place) (next keys)))
        [kinds (int-array firsts)]))))

(defn- prepare
  "Converts a model and a history into the input of a search: {:ops …, :problem …, :fresh …}."
  [model history]
  (let [ops            (history/operations history)
        seen           (mapv #(select-keys (:invoke %) [:f :value]) ops)
        [kinds firsts] (kinds seen)
        known          (mapv seen firsts)
        _              (run! #(model/step model %) known)    ; rejects malformed operations, even if no search reaches them
        reads          (mapv #(model/read-only? model %) known)]
    {:ops     ops
     :problem (problem/problem (int-array (mapv :called ops))
                               (int-array (mapv #(or (:returned %) -1) ops))
                               kinds
                               (boolean-array (mapv reads kinds)))
     :fresh   #(transitions/transitions (fn [state kind]
                                          (let [after (model/step state (known kind))]
                                            (when-not (model/inconsistent? after) after)))
                                        model
                                        %)}))

(defn- op-of
  "Returns the :ok or the :invoke of the operation with the given number."
  [{:keys [ops ^Problem problem]} ^long number type]
  (type (ops (aget ^ints (.-origins problem) number))))

(defn- last-op
  "Returns a search's last operation as it was known at the return of operation at, or nil if there is none."
  [prepared ^long at ^long last]
  (when-not (neg? last)
    (op-of prepared last (if (< last at) :ok :invoke))))

(defn- configs
  "Returns the configurations of a search that reached the return of operation at."
  [prepared at ends]
  (map (fn [{:keys [model pending last]}]
         {:model   model
          :last-op (last-op prepared at last)
          :pending (mapv #(op-of prepared % :invoke) pending)})
       (take shown ends)))

(defn- longer
  "Extends a path by each pending operation that changes the state."
  [{:keys [path model pending]}]
  (for [op    pending
        :let  [after (model/step model op)]
        :when (not (or (model/inconsistent? after) (= after model)))]
    {:path    (conj path {:op op, :model after})
     :model   after
     :pending (remove #(identical? op %) pending)}))

(defn- final-paths
  "Returns the paths from configs to the rejection of op. A path from the initial state has no first step, because
  tools that draw paths require an :op in each step."
  [configs invoked op]
  (->> (map (fn [{:keys [model last-op pending]}]
              {:path (if last-op [{:op last-op, :model model}] []), :model model, :pending (remove #(identical? invoked %) pending)})
            configs)
       (iterate #(mapcat longer %))
       (take-while seq)
       (mapcat identity)
       (map (fn [{:keys [path model]}]
              (conj path {:op op, :model (model/step model op)})))
       distinct
       (take shown)))

(defn- ends-of
  "Returns a search's final configurations, running explain if necessary. Returns nil if that takes too long."
  [{:keys [problem fresh]} explain found]
  (if-let [ends (:ends found)]
    @ends
    (let [again (explain problem fresh (budget/budget explaining) false)]
      (when (false? (:answer again))
        @(:ends again)))))

(defn- result [prepared explain {:keys [analyzer answer at last cause] :as found}]
  (let [previous (when (and at (pos? (long at)))
                   (op-of prepared (dec (long at)) :ok))
        at       (or at (.-completed ^Problem (:problem prepared)))
        configs  (lazy-seq (configs prepared at (ends-of prepared explain found)))]
    (case answer
      true     {:valid? true, :analyzer analyzer, :configs configs}
      false    (let [op (op-of prepared at :ok)]
                 {:valid?      false
                  :analyzer    analyzer
                  :op          op
                  :previous-ok previous
                  :last-op     (last-op prepared at last)
                  :configs     configs
                  :final-paths (lazy-seq (final-paths configs (op-of prepared at :invoke) op))})
      :unknown {:valid? :unknown, :analyzer analyzer, :previous-ok previous, :cause cause})))

(defn- within
  "Runs search, and stops its budget after the given number of milliseconds."
  [budget millis search]
  (let [alarm (CompletableFuture.)]
    (.thenAccept alarm (reify Consumer
                         (accept [_ late]
                           (when late
                             (budget/stop! budget :timeout)))))
    (.completeOnTimeout alarm true (long millis) TimeUnit/MILLISECONDS)
    (try
      (search)
      (finally
        (.complete alarm false)))))

(defn analysis
  "Checks a history against a model with search. If that search returns no configurations, explain finds them."
  [search explain model history {:keys [max-steps time-limit] :as opts}]
  (options/check-spelling #{:max-steps :time-limit} opts)
  (let [prepared (prepare model history)
        budget   (budget/budget (or max-steps Long/MAX_VALUE))
        decide   #(search (:problem prepared) (:fresh prepared) budget false)
        found    (result prepared explain (if time-limit (within budget time-limit decide) (decide)))
        outcomes (history/outcomes history)]
    (cond-> (with-meta found {:outcomes outcomes})
      (and (true? (:valid? found)) (= 0 (:succeeded outcomes)))
      (assoc :warning "no operation succeeded, so the history shows nothing about the system"))))
